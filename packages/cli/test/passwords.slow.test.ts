import { freePort, startServers } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

it("DEBUG reaches the command, and does not let redlatch print the password", async () => {
  await using pool = await startServers(1, { password: "s3cret" });
  const { said, closed } = startRedlatch(["run", "-w", "30s", "job", "--", "printenv", "DEBUG"], {
    REDLATCH_NODES: pool.servers[0]!.url,
    DEBUG: "*",
  });
  await closed;
  expect(said).toEqual({ stdout: "*\n", stderr: "" });
});

it("no command prints a password that the server repeats in its error", async () => {
  const args = ["HELLO", "AUTH"].flatMap((name) => ["--rename-command", name, `MY${name}`]);
  await using pool = await startServers(1, { args });
  const nodes = pool.servers[0]!.url.replace("//", "//:s3cret@");
  for (const line of ["run -v job -- true", "status --json job", "list", "doctor"]) {
    const { stdout, stderr } = await runRedlatch(nodes, ...line.split(" "));
    expect(stdout + stderr).toContain("unknown command");
    expect(stdout + stderr).not.toContain("s3cret");
  }
});

it("status hides the password of an address that stands in the place of a name", async () => {
  await using pool = await startServers(1, { password: "s3cret" });
  const { url } = pool.servers[0]!;
  expect((await runRedlatch(url, "status", url)).stdout).toMatch(/^"redis:\/\/\*\*\*@[\d.:]+" /);
});

it.each(["redis://:s3cret@host:6379", "https://:s3cret@host"])(
  "no command prints the password of the name %s",
  async (name) => {
    await using pool = await startServers(1);
    const server = pool.servers[0]!;
    await server.command("SET", `lock:${name}`, "token", "PX", "600000");
    const environment = { REDLATCH_NODES: server.url };
    const stop = new AbortController();
    const watches = ["watch", "watch --json"].map((line) =>
      callRedlatch(`${line} ${name}`, environment, stop.signal),
    );
    await expect.poll(() => watches.every((watch) => watch.text()), { timeout: 10_000 }).toBe(true);
    stop.abort();
    const results = await Promise.all(watches.map(({ ended }) => ended));
    for (const line of ["status", "status --json", "list", "list --json", "release --force"])
      results.push(await callRedlatch(`${line} ${name}`, environment).ended);
    const { stderr } = await runRedlatch(server.url, "run", "-v", name, "--", "true");
    for (const text of [...results.map(({ text }) => text), stderr]) {
      expect(text).toContain("://***@host");
      expect(text).not.toContain("s3cret");
    }
  },
);

it("an error that shortens a name shows no part of a long password in it", async () => {
  const name = `redis://:${"s3cret".repeat(30)}@host`;
  const nodes = `redis://127.0.0.1:${await freePort()}`;
  const { stderr } = await runRedlatch(nodes, "run", name, "--", "true");
  expect(stderr).toContain("redis://***…");
  expect(stderr).not.toContain("s3cret");
});

it.each(["list", "run -v job -- true"])(
  "%s prints no control characters from the address of a server that fails",
  async (line) => {
    const { stderr } = await runRedlatch("unix:///missing/a%1b[2J.sock", ...line.split(" "));
    expect(stderr).toContain("a\\u001b[2J.sock fails");
    expect(stderr).not.toContain("\u001b");
  },
);
