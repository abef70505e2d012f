import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { TTL_MS, useDeployment } from "./deployment.ts";
import { BASELINE, bothOrders, type Version, withNewest } from "./releases.ts";

const { builds, servers, start, urls } = useDeployment();

/** Starts `redlatch` with the words of `line`, and with a shell script as its command. */
function launch(version: Version, line: string, script?: string, variables = {}) {
  const words = [...line.split(" "), ...(script ? ["--", "sh", "-c", script] : [])];
  const env = { PATH: process.env["PATH"], REDLATCH_NODES: urls().join(), ...variables };
  const child = spawn(process.execPath, [builds.command(version), ...words], { env });
  onTestFinished(() => void child.kill());
  const output = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const) {
    child[stream].on("data", (text) => {
      output[stream] += text;
    });
  }
  return {
    ended: once(child, "close").then(([code]) => ({ code, ...output })),
    closeInput: () => child.stdin.end(),
    async firstLine(containing = "") {
      const line = new RegExp(`.*${containing}.*(?=\n)`);
      await expect.poll(() => output.stdout, { timeout: TTL_MS }).toMatch(line);
      return line.exec(output.stdout)![0];
    },
  };
}

const run = (...args: Parameters<typeof launch>) => launch(...args).ended;

it.each([BASELINE])("every command and flag of %s still exists", async (release) => {
  const { stdout } = await run(release, "--help");
  const commands = stdout.split("Commands:")[1]!.match(/(?<=^ {2})(?!help)\w+/gm)!;
  expect(commands).toContain("demo");
  for (const line of ["--help", ...commands.map((command) => `${command} --help`)]) {
    const helps = await Promise.all([run(release, line), run("current", line)]);
    const [released = [], current = []] = helps.map(
      (help) => help.stdout.match(/(?<=^ {2}(-\w, )?)--?[\w-]+/gm) ?? [],
    );
    expect(released).toContain("--help");
    expect(current, line).toEqual(expect.arrayContaining(released));
  }
});

describe.each(bothOrders(withNewest("added-semaphores")))("first %s, then %s", (first, second) => {
  it("`run` excludes the other version, which sees the holder and gets a larger fencing token", async () => {
    const holder = launch(
      first,
      "run --ttl 1m --grace 2s --owner one job",
      "echo $REDLATCH_FENCING_TOKEN; cat",
    );
    const token = Number(await holder.firstLine());
    expect(await run(second, "run job", "echo ran")).toMatchObject({ code: 75, stdout: "" });
    expect(await run(second, "run --held-exit-code 0 job", "echo ran")).toMatchObject({
      code: 0,
      stdout: "",
    });
    const watched = JSON.parse(await launch(second, "watch --json job").firstLine());
    expect(watched).toMatchObject({ resource: "job", verdict: "held", holder: { owner: "one" } });

    const waiter = launch(
      second,
      "run -v -w 30s --foreground job",
      "echo $REDLATCH_FENCING_TOKEN; exit 3",
    );
    holder.closeInput();
    expect(Number(await waiter.firstLine())).toBeGreaterThan(token);
    expect(await waiter.ended).toMatchObject({ code: 3 });
    expect(await holder.ended).toMatchObject({ code: 0 });
  });
});

// The other files test the locks and terms of older releases.
describe.each(bothOrders(withNewest("0.9.0")))("first %s, then %s", (first, second) => {
  it("`status` and `release` find the lock that --min-hold has left", async () => {
    const prefix = { REDLATCH_KEY_PREFIX: "shop:" };
    const ran = await run(first, "run --min-hold 1m job", "echo $REDLATCH_RESOURCE", prefix);
    expect(ran).toMatchObject({ code: 0, stdout: "job\n" });
    const application = start(second, { keyPrefix: "shop:" });
    expect(await application.ask("tryAcquire", "job")).toBeNull();

    const operate = (line: string) => run(second, line, undefined, prefix);
    const status = await operate("status --json --expect free job");
    expect(status.code).toBe(1);
    const { token } = JSON.parse(status.stdout).holder;
    expect(await operate("release --token wrong job")).toMatchObject({ code: 1 });
    expect(await operate(`release --token=${token} job`)).toMatchObject({ code: 0 });
    await application.ask("acquire", "job");
    expect(await run(first, "release --force job", undefined, prefix)).toMatchObject({ code: 0 });
    await expect(application.ask("extend", "job")).rejects.toThrow("LEASE_LOST");
  });

  it("`elect` sees the other version's leader, and follows it with a larger term", async () => {
    const leader = launch(first, "elect --owner one office", "echo $REDLATCH_TERM; cat");
    const term = Number(await leader.firstLine());
    const follower = launch(second, "elect office", "echo $REDLATCH_TERM");
    // Until the leader has written its record, the observer prints null.
    const observed = await launch(second, "elect --observe --json office").firstLine('"leader":"');
    expect(JSON.parse(observed)).toMatchObject({ leader: "one", term });
    leader.closeInput();
    expect(Number(await follower.firstLine())).toBeGreaterThan(term);
  });
});

it.each(bothOrders(withNewest("0.9.0")))(
  "the locks and permits of %s appear in `list` of %s",
  async (first, second) => {
    const holder = start(first, { owner: "one" });
    await holder.ask("acquire", "job");
    await holder.ask("acquire", "api", "permit");
    const { code, stdout } = await run(second, "list --json");
    expect(code).toBe(0);
    const held = { verdict: "held", waiters: 0, holders: [{ owner: "one" }] };
    const { locks, ...rest } = JSON.parse(stdout);
    expect(rest).toMatchObject({ keyPrefix: "lock:", truncated: false, failures: [] });
    expect(locks.filter(({ verdict }: { verdict: string }) => verdict === "held")).toMatchObject([
      { ...held, kind: "lock", resource: "job" },
      { ...held, kind: "permit", resource: expect.stringMatching(/^\{api\}#[01]$/) },
    ]);
  },
);

it.each(bothOrders(withNewest("added-once")))(
  "the lines of waiters of %s do not appear as locks in `list` of %s",
  async (first, second) => {
    const [holder, waiter] = [start(first), start(first)];
    const wanted = [
      ["job", "lock"],
      ["{shop}:job", "lock"],
      ["api", "permit"],
    ] as const;
    await holder.ask("acquire", "api", "permit");
    for (const [name, kind] of wanted) await holder.ask("acquire", name, kind);
    for (const [name, kind] of wanted) waiter.ask("acquire", name, kind).catch(() => {});
    await expect.poll(() => servers()[0]!.command("KEYS", "*:line*")).toHaveLength(3);
    const { locks } = JSON.parse((await run(second, "list --json")).stdout);
    expect(locks.map(({ resource }: { resource: string }) => resource)).toEqual([
      "job",
      "{api}#0",
      "{api}#1",
      "{shop}:job",
    ]);
  },
);

it.each([BASELINE])("scripts get the same exit codes as from %s", async (release) => {
  const file = relative(".", join(builds.checkout(release), "nodes.txt"));
  writeFileSync(file, urls().join("\n"));
  async function expectCode(code: number, line: string) {
    for (const version of [release, "current"] as const) {
      expect(await run(version, line), `${version}: ${line}`).toMatchObject({ code });
    }
  }
  await expectCode(2, "demo --workers 1");
  await expectCode(64, "run --ttl 5 job -- true");
  await expectCode(127, "run --wait 20s job -- ./no-such-program");
  await expectCode(0, `doctor --json --skip clock,latency --nodes ${urls().join()}`);
  await expectCode(1, `doctor --strict --only persistence --nodes-file ${file}`);
  await expectCode(0, "doctor --strict --only safeguards,node-list");
  await expectCode(0, "run --wait 20s --allow-eviction job -- true");
  await expectCode(78, `run --nodes ${urls()[0]} job -- true`);
  await expectCode(
    0,
    `run --wait 20s --nodes ${urls()[0]} --on-node-list-mismatch warn job -- true`,
  );
  await Promise.all(
    servers().map((server) => server.command("CONFIG", "SET", "min-replicas-to-write", "1")),
  );
  await expectCode(69, "run another-job -- true");
});
