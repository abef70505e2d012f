import { isRedlockError, type RedisNode, Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { ContestedLock, TTL_MS } from "./contested-lock.ts";
import { follow, readSection, type Step } from "./manual.ts";

const CHANGING = readSection("operations.md", "Changing the servers");
const POINTING = readSection("operations.md", "Pointing an address at another server");
const OTHER_SERVERS = readSection("operations.md", "Clients with other servers");
const KEY = "node-list:lock:";

/** The servers A to E. In a list, a small letter is another name for the same server. */
function createServers() {
  const lock = new ContestedLock();
  const getServer = (name: string) => lock.servers(name.toUpperCase())[0]!;
  const dead = new Set<string>();
  const connect = (name: string): RedisNode => ({
    name,
    send: (...sent) => getServer(name).send(...sent),
  });
  const start = (list: string) => new Redlock([...list].map(connect), { clock: lock.clock });
  return {
    lock,
    start,
    getServer,
    kill(name: string) {
      dead.add(name);
      getServer(name).kill();
    },
    revive(name: string) {
      dead.delete(name);
      getServer(name).restart();
    },
    deleteLists(list: string) {
      for (const name of list) if (!dead.has(name)) getServer(name).execute(["DEL", KEY]);
    },
    /** Whether a process is refused for its list. Any other failure fails the test. */
    async isRefused(process: Redlock | string): Promise<boolean> {
      const redlock = typeof process === "string" ? start(process) : process;
      try {
        await lock.run(redlock.using("other", () => {}));
        await lock.clock.advance(1_000);
        return false;
      } catch (error) {
        if (isRedlockError(error) && error.message.includes("list of Redis servers")) return true;
        throw error;
      }
    },
  };
}

it("the printed steps take the README's server into a list of three, beside its last lock", async () => {
  const { lock, start, deleteLists, isRefused } = createServers();
  await lock.hold({}, "A");
  lock.rival = start("ABC");
  await follow(OTHER_SERVERS, [
    ["now use that server as one of three", async () => expect(await isRefused("ABC")).toBe(true)],
    ["its longest lock has passed", () => lock.wait(TTL_MS)],
    [`Delete \`${KEY}\` on the refused client's servers`, () => deleteLists("A")],
    ["compares again after 10 seconds", () => lock.wait(10_000)],
  ]);
  expect(lock.hadSecondHolder).toBe(false);
  expect(await isRefused(lock.rival)).toBe(false);
  expect(await isRefused("A")).toBe(true);
});

it.each([
  ["adding two servers", "", ["ABC", "ABCD", "ABCDE"]],
  ["going from one server to three", "", ["A", "AB", "ABC"]],
  ["going from three servers to one", "", ["ABC", "AB", "A"]],
  ["replacing a server", "", ["ABC", "ABCD", "ABD"]],
  ["replacing a dead server", "C", ["ABC", "ABCD", "ABD"]],
])("the printed steps for %s refuse no process", async (_, deadServer, lists) => {
  const { kill, deleteLists, isRefused } = createServers();
  await isRefused(lists[0]!);
  if (deadServer) kill(deadServer);
  for (const [index, list] of lists.slice(1).entries()) {
    // Processes with both lists start during a deployment.
    for (const used of [list, lists[index]!, list]) expect(await isRefused(used)).toBe(false);
    await follow(CHANGING, [[`Then delete \`${KEY}\` on the servers`, () => deleteLists("ABCDE")]]);
    expect(await isRefused(list)).toBe(false);
  }
});

it.each([
  ["the printed step for renaming a server refuses no process after it loses its data", true],
  ["control: without that step, a renamed server that loses its data refuses new processes", false],
])("%s", async (_, takesStep) => {
  const { getServer, deleteLists, isRefused } = createServers();
  for (const list of ["ABC", "ABc", "ABC", "ABc"]) expect(await isRefused(list)).toBe(false);
  const step: Step = [`delete \`${KEY}\` on all servers`, () => deleteLists("ABC")];
  if (takesStep) await follow(CHANGING, [["**Renaming a server**", () => {}], step]);
  await isRefused("ABc");
  getServer("C").flush();
  expect(await isRefused("ABc")).toBe(!takesStep);
});

it("the printed steps for renaming a dead server refuse neither running nor new processes", async () => {
  const { start, getServer, kill, revive, deleteLists, isRefused } = createServers();
  await isRefused("ABC");
  kill("C");
  const running = start("ABc");
  expect(await isRefused(running)).toBe(false);
  await follow(CHANGING, [
    [`delete \`${KEY}\` on all servers`, () => deleteLists("ABC")],
    ["If the server is dead, start it only after this step", () => revive("C")],
  ]);
  getServer("C").flush();
  for (const process of [running, running, "ABc"]) expect(await isRefused(process)).toBe(false);
});

it("the printed steps for another server at a new address end its clients' refusal", async () => {
  const { lock, start, kill, deleteLists, isRefused } = createServers();
  await isRefused("ABC");
  const moved = start("ABD");
  await follow(POINTING, [
    ["Stop the old server", () => kill("C")],
    ["Wait for the longest lock", () => lock.clock.advance(TTL_MS)],
    ["Change the address", async () => expect(await isRefused(moved)).toBe(true)],
    [`delete \`${KEY}\` on all servers`, () => deleteLists("ABCD")],
  ]);
  await lock.clock.advance(10_000);
  expect(await isRefused(moved)).toBe(false);
});
