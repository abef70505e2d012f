import { afterAll, beforeAll, expect, it } from "vitest";
import { countReads } from "./count-reads.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startRedlatch } from "./start-redlatch.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

it("watch prints a line for each change, searches the permits of each name once, and ends with 0 on a signal", async () => {
  const startMs = performance.now();
  const text = startRedlatch(["watch", "job", "other"], locks.environment);
  const json = startRedlatch(["watch", "--json", "job"], locks.environment);
  await text.hears(/Z ("job" is free)\n/);
  await text.hears(/Z ("other" is free)\n/);
  await json.hears(/("verdict":"free")/);
  await locks.redlock.using("job", { owner: "alice" }, async () => {
    await text.hears(/Z ("job" is held by alice)\n/);
    await json.hears(/("owner":"alice")/);
  });
  await text.hears(/alice\n.*Z ("job" is free)\n/);
  await json.hears(/alice.*\n.*("verdict":"free")/);
  text.child.kill("SIGTERM");
  json.child.kill("SIGINT");
  expect(await text.closed).toEqual([0, null]);
  expect(await json.closed).toEqual([0, null]);
  expect(text.said.stderr + json.said.stderr).toBe("");
  expect(text.said.stdout.trim().split("\n")).toHaveLength(4);
  const states = json.said.stdout.trim().split("\n");
  expect(states.map((line) => JSON.parse(line).verdict)).toEqual(["free", "held", "free"]);
  // On a busy machine, the next search may have been due.
  const searches = 3 * Math.ceil((performance.now() - startMs) / 30_000);
  expect(await countReads(locks.servers[0]!)).toBeLessThan((searches + 2) * 1_000);
});

it("watch prints a lock without a majority only if it stays like that", async () => {
  for (const [index, server] of locks.servers.entries())
    if (index < 2) await server.command("SET", "lock:torn", `holder-${index}`, "PX", "60000");
  const { child, said, hears, closed } = startRedlatch(["watch", "torn"], locks.environment);
  await hears(/(has no holder on a majority)/);
  await Promise.all(locks.servers.map((server) => server.command("DEL", "lock:torn")));
  await hears(/("torn" is free)/);
  child.kill("SIGTERM");
  expect(await closed).toEqual([0, null]);
  expect(said.stdout.trim().split("\n")).toHaveLength(2);
});

it("watch says that too few servers answer, and goes on when they are back", async () => {
  const { child, said, hears, closed } = startRedlatch(["watch", "quiet"], locks.environment);
  await hears(/("quiet" is free)/);
  await Promise.all(locks.servers.map((server) => server.hang()));
  await hears(/(too few servers answered)/);
  await Promise.all(locks.servers.map((server) => server.resume()));
  await hears(/answered.*\n.*("quiet" is free)/);
  child.kill("SIGTERM");
  expect(await closed).toEqual([0, null]);
  expect(said.stdout.trim().split("\n")).toHaveLength(3);
});
