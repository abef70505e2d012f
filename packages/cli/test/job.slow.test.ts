import { readFileSync } from "node:fs";
import { ReadWriteLock, Semaphore } from "@redlatch/core";
import { processState } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { listProcesses } from "../src/supervision/process-table.ts";
import { DEAF_JOB } from "./deaf-jobs.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startScript, waitFor } from "./start-script.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

const isLinux = process.platform === "linux";
const redlatch = (options = "") => `node "$CLI" run ${options} "$NAME" --`;

const start = (script: string, job = "", variables = {}) =>
  startScript(script, job, { ...locks.environment, ...variables });

describe("no part of a job outlives its lock", () => {
  it.concurrent.each([
    ["is killed", "", 1],
    ["is killed in the foreground", "--foreground", 1],
    ["is killed with its group", "", -1],
  ])("if redlatch %s", async (_, option, sign) => {
    const { name, pid, hears, ended } = start(
      `exec ${redlatch(`--ttl 9s -w 30s ${option}`)} ./job`,
      DEAF_JOB,
    );
    const parts = (await hears(/^\d+ \d+ \d+$/m)).split(" ").map(Number);
    process.kill(sign * pid, "SIGKILL");
    const states = await locks.redlock.using(name, { waitMs: 30_000 }, () =>
      parts.map(processState),
    );
    expect(states).toEqual(["gone", "gone", "gone"]);
    expect((await ended).status).toBe("SIGKILL");
  });

  // Each process starts the next one and ends, faster than the table of processes can be read.
  const CHAIN = `perl -e '$SIG{TERM} = "IGNORE"; $end = time + 40; $| = 1; print "begun\\n";
    until (time > $end) { fork and exit; select undef, undef, undef, 0.0005 } print "survived\\n"'`;

  it("if its processes keep replacing themselves, and redlatch is killed", async () => {
    const { pid, hears, ended } = start(
      `exec ${redlatch("--grace 100ms")} ./job`,
      `${CHAIN}; sleep 60`,
    );
    await hears(/begun/);
    process.kill(pid, "SIGKILL");
    expect((await ended).text).toBe("begun\n");
  });

  it("if its processes keep replacing themselves after the command", async () => {
    const { text } = await start(`${redlatch("--grace 100ms")} ./job`, CHAIN).ended;
    expect(text).toMatch(/^begun\nredlatch: ending what still runs.*\n$/);
  });

  if (isLinux)
    it("if the processes of node or redlatch are killed by their name", async () => {
      const { pid, hears, ended } = start(
        `exec ${redlatch("--grace 100ms")} ./job`,
        "echo begun; sleep 40; echo survived",
      );
      await hears(/begun/);
      const hasName = (child: number) =>
        ["comm", "cmdline"].some((file) =>
          /node|redlatch/.test(readFileSync(`/proc/${child}/${file}`, "utf8")),
        );
      const named = listProcesses().filter((each) => each.parent === pid && hasName(each.pid));
      for (const each of [...named, { pid }]) process.kill(each.pid, "SIGKILL");
      expect((await ended).text).toBe("begun\n");
    });

  it.concurrent("at --max-time", async () => {
    const { hears, ended } = start(`${redlatch("--max-time 4s --grace 500ms")} ./job`, DEAF_JOB);
    const parts = (await hears(/^\d+ \d+ \d+$/m)).split(" ").map(Number);
    expect(await ended).toEqual({
      status: 124,
      text: expect.stringContaining("--max-time 4s is over"),
    });
    expect(parts.map(processState)).toEqual(["gone", "gone", "gone"]);
  });
});

// Other systems have no flock.
describe.each([redlatch("--wait 30s"), ...(isLinux ? ["flock lockfile"] : [])])(
  "under %s",
  (lock) => {
    it("a process substitution finishes its output", async () => {
      const { ended } = start(
        `${lock} ./job`,
        "seq 3000 | tee >(sleep 0.5; grep -c . >&2) >/dev/null",
      );
      expect(await ended).toEqual({ status: 0, text: "3000\n" });
    });

    it("a shared pipe stays blocking while another call waits", async () => {
      const job = `touch begun; sleep 2; seq 100000`;
      const both = `${lock} ./job & ${waitFor("begun")}; ${lock} true; wait`;
      const { ended } = start(`(${both}) 2>&1 | (${waitFor("begun")}; sleep 2.5; grep -c .)`, job);
      expect(await ended).toEqual({ status: 0, text: "100000\n" });
    });

    it("Ctrl-C ends the script around the job", async () => {
      const { pid, hears, ended } = start(
        `${lock} ./job; echo next step`,
        "echo begun; exec sleep 60",
      );
      await hears(/begun/);
      process.kill(-pid, "SIGINT");
      expect(await ended).toEqual({ status: "SIGINT", text: "begun\n" });
    });

    it("a job under nohup survives SIGHUP", async () => {
      const { pid, hears, touch, ended } = start(
        `exec ${lock} nohup ./job`,
        `echo begun; ${waitFor("go")}; sleep 0.3; echo done`,
      );
      await hears(/begun/);
      process.kill(-pid, "SIGHUP");
      touch("go");
      expect((await ended).text).toBe("begun\ndone\n");
    });

    if (!isLinux) return;

    it("a job inherits open files and pipes", async () => {
      const { ended } = start(
        `${lock} ./job <(echo piped) 3>&1 7>log; cat log`,
        "cat $1 >&3; echo logged >&7",
      );
      expect(await ended).toEqual({ status: 0, text: "piped\nlogged\n" });
    });

    it("a job inherits a pipe that is open twice", async () => {
      const { ended } = start(
        `${lock} ./job 3< <(echo piped) 4>&1 5>&1 >/dev/null | cat`,
        "cat <&3 >&4; echo again >&5",
      );
      expect(await ended).toEqual({ status: 0, text: "piped\nagain\n" });
    });

    it("a daemon lives on", async () => {
      const { ended } = start(
        `${lock} ./job; touch go`,
        `setsid sh -c '${waitFor("go")}; echo alive' &`,
      );
      expect(await ended).toEqual({ status: 0, text: "alive\n" });
    });
  },
);

it("a server behind a script gets SIGTERM once, and more time than --grace", async () => {
  const server = `process.on("SIGTERM", () => { console.log("TERM"); setTimeout(() => { console.log("drained"); process.exit(); }, 1000); });
    console.log("up"); setTimeout(() => {}, 60000)`;
  const { pid, hears, ended } = start(
    `exec ${redlatch("--grace 100ms")} ./job`,
    `node -e '${server}'; true`,
  );
  await hears(/up/);
  process.kill(pid, "SIGTERM");
  expect(await ended).toEqual({ status: 143, text: "up\nTERM\ndrained\n" });
});

it("SIGUSR1 reaches the command, and opens no debugger", async () => {
  const job = `trap 'echo reopened; exit 0' USR1; echo begun; ${waitFor("never")}`;
  const { pid, hears, ended } = start(`exec ${redlatch()} ./job`, job, {
    NODE_OPTIONS: "--inspect-port=0",
  });
  await hears(/begun/);
  process.kill(pid, "SIGUSR1");
  expect(await ended).toEqual({ status: 0, text: "begun\nreopened\n" });
});

it("run says so if it ends a child, and how to start a daemon", async () => {
  const { ended } = start(`${redlatch("--grace 100ms")} ./job`, "nohup sleep 60 &");
  expect(await ended).toEqual({
    status: 0,
    text: expect.stringMatching(/ending what still runs.*start a daemon with setsid/),
  });
});

it("a nested run uses REDIS_URL only if the outer one does", async () => {
  const nested = `${redlatch()} ${redlatch()} true`;
  const REDIS_URL = locks.environment["REDLATCH_NODES"];
  expect((await start(nested, "", { REDIS_URL }).ended).status).toBe(64);
  expect((await start(nested, "", { REDIS_URL, REDLATCH_NODES: undefined }).ended).status).toBe(75);
});

it("--permits shares a semaphore with the library", async () => {
  const api = new Semaphore(locks.redlock, "api", 2);
  const run = () =>
    start(`${redlatch("--permits 2")} ./job`, "echo $REDLATCH_PERMIT", { NAME: "api" }).ended;
  await api.using(async () => {
    expect(await run()).toEqual({ status: 0, text: expect.stringMatching(/^\{api\}#[01]/) });
    expect((await api.using(run)).status).toBe(75);
  });
});

it("--shared runs beside a reader, but not past a command that waits", async () => {
  const { read } = new ReadWriteLock(locks.redlock, "data");
  const run = async (option: string) =>
    (await start(`${redlatch(option)} true`, "", { NAME: "data" }).ended).status;
  const reader = await read.acquire({ autoExtend: true });
  expect(await run("--shared")).toBe(0);
  const writer = run("--wait 1m");
  await expect.poll(() => run("--shared")).toBe(75);
  await reader.release();
  expect(await writer).toBe(0);
});

it.concurrent.each(["INT", "QUIT", "TERM"])(
  "a job in the foreground gets each SIG%s once, whether it is sent to redlatch or to its group",
  async (signal) => {
    const { pid, hears, touch, ended } = start(
      `exec ${redlatch("--foreground")} ./job`,
      `exec perl -e '$| = 1; $SIG{${signal}} = sub { print ++$count }; print 0;
        for (1..600) { last if -e "go"; select undef, undef, undef, 0.1 } sleep 1'`,
    );
    for (const [count, target] of [pid, pid, -pid].entries()) {
      await hears(new RegExp(`${count}`));
      process.kill(target, `SIG${signal}`);
    }
    touch("go");
    expect(await ended).toEqual({ status: 0, text: "0123" });
  },
);

it("a job in the foreground still gets SIGTERM after it has survived SIGHUP", async () => {
  const { pid, hears, ended } = start(
    `exec ${redlatch("--foreground")} nohup ./job`,
    "echo begun; exec sleep 40",
  );
  await hears(/begun/);
  process.kill(-pid, "SIGHUP");
  process.kill(pid, "SIGTERM");
  expect((await ended).status).toBe(143);
});

it("SIGTERM for the group of redlatch also reaches a step in another group", async () => {
  const { pid, hears, ended } = start(
    `exec ${redlatch("--foreground")} ./job`,
    `perl -e 'setpgrp; $| = 1; print "begun\\n"; sleep 40; print "survived\\n"'; true`,
  );
  await hears(/begun/);
  process.kill(-pid, "SIGTERM");
  expect(await ended).toEqual({ status: 143, text: "begun\n" });
});

it.concurrent.each([
  ["./from-windows", "Windows line end"],
  ["'echo hello'", "sh -c"],
])("the error for the command %s names the cause", async (command, cause) => {
  const { ended } = start(
    `printf '#!/bin/sh\\r\\n' >from-windows; chmod +x from-windows; ${redlatch()} ${command}`,
  );
  expect(await ended).toEqual({ status: 127, text: expect.stringContaining(cause) });
});
