import type { Command } from "@redlatch/core";
import { type SupervisedNodeOptions, supervisedNode } from "@redlatch/driver";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";

// When the supervisor of all adapters opens, adopts and closes connections, on a virtual clock.

/** Answers a command, or never if it returns `NEVER`. */
type Server = (command: Command) => unknown;

const NEVER = new Promise<never>(() => {});
const SCRIPT: Command = ["EVALSHA", "sha", "1", "lock:a"];

const healthy: Server = () => 1;
const hung: Server = () => NEVER;
const withoutReplicas: Server = ([name]) => (name === "WAIT" ? 0 : 1);
const refusing =
  (message: string): Server =>
  () =>
    Promise.reject(new Error(message));
const NOREPLICAS = "NOREPLICAS Not enough good replicas to write.";
const LOADING = "LOADING Redis is loading the dataset in memory";

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** A node whose new connections go to `address.server`, while open ones stay with their server. */
function startNode(options?: SupervisedNodeOptions) {
  const address = { server: healthy, greet: async (): Promise<unknown> => undefined };
  const connections: { server: Server; isOpen: boolean; scripts: number; channels: string[] }[] =
    [];
  const node = supervisedNode(
    "cache",
    async ({ signal }) => {
      const connection = {
        server: address.server,
        isOpen: true,
        scripts: 0,
        channels: [] as string[],
      };
      const close = () => (connection.isOpen = false);
      connections.push(connection);
      signal.addEventListener("abort", close);
      await address.greet();
      return {
        async send(command) {
          if (command[0] === SCRIPT[0]) connection.scripts++;
          return connection.server(command);
        },
        subscribe: async (channel) => connection.channels.push(channel),
        close,
      };
    },
    options,
  );
  onTestFinished(() => node.close());
  const countOpen = () => connections.filter(({ isOpen }) => isOpen).length;
  /** Resolves with the reply or the error. */
  const run = () =>
    node
      .send(SCRIPT, { key: "lock:a", signal: new AbortController().signal })
      .catch((error) => error);
  /** Sends ten scripts a second, and returns the most connections that were open at once. */
  const keepBusy = async (ms: number) => {
    let most = 0;
    for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += 100) {
      run();
      await pass(100);
      most = Math.max(most, countOpen());
    }
    return most;
  };
  return { node, address, connections, countOpen, run, keepBusy };
}

it.each([
  ["its handshake", () => NEVER],
  ["its first command", async () => {}],
])(
  "connections to a hung server stay few if each hangs in %s, and the first good one ends the others",
  async (_, greet) => {
    const { address, connections, countOpen, run, keepBusy } = startNode();
    await run();
    connections[0]!.server = hung;
    Object.assign(address, { server: hung, greet });
    expect(await keepBusy(30_000)).toBeLessThanOrEqual(7);
    Object.assign(address, { server: healthy, greet: async () => {} });
    await keepBusy(2_400);
    expect(await run()).toBe(1);
    // The first one still owes its answers.
    expect(countOpen()).toBe(2);
  },
);

it("a single command gets a second attempt to connect after two seconds", async () => {
  const { address, run } = startNode();
  address.greet = () => NEVER;
  const reply = run();
  address.greet = async () => {};
  await pass(2_000);
  expect(await reply).toBe(1);
});

it("a process with few commands goes on trying the address of a hung server, but not for ever", async () => {
  const { address, connections, run } = startNode();
  await run();
  connections[0]!.server = address.server = hung;
  const stall = async () => {
    run();
    await pass(3_000);
    run();
  };
  await stall();
  await pass(60_000);
  const attempts = connections.length;
  await pass(60_000);
  expect(connections).toHaveLength(attempts);
  await stall();
  await pass(9_000);
  address.server = healthy;
  await pass(2_400);
  expect(await run()).toBe(1);
});

it("a refused script is not sent again if its signal has aborted", async () => {
  const { node, connections, run } = startNode();
  await run();
  connections[0]!.server = refusing(NOREPLICAS);
  const reply = node.send(SCRIPT, { key: "lock:a", signal: AbortSignal.abort() });
  await expect(reply).rejects.toThrow(NOREPLICAS);
  expect(connections.map(({ scripts }) => scripts)).toEqual([2, 0]);
});

it("attempts to connect end when no command waits for them", async () => {
  const { address, connections, countOpen, run } = startNode();
  address.greet = () => NEVER;
  const reply = run();
  await pass(60_000);
  expect(await reply).toMatchObject({ code: "NOT_SENT" });
  expect(connections.length).toBeLessThanOrEqual(6);
  expect(countOpen()).toBe(0);
});

it("a handshake of five seconds succeeds, even if the server turns later attempts away", async () => {
  const { address, run } = startNode();
  address.greet = () => sleep(5_000);
  const reply = run();
  address.greet = () => Promise.reject(new Error("ERR max number of clients reached"));
  await pass(5_000);
  expect(await reply).toBe(1);
});

it.each([NOREPLICAS, LOADING])(
  "the script that gets %s is sent again to a better server, and subscriptions move with it",
  async (message) => {
    const { node, connections, run } = startNode();
    await run();
    const listener = vi.fn();
    await node.subscribe?.("news", listener);
    connections[0]!.server = refusing(message);
    expect(await run()).toBe(1);
    await pass(10);
    expect(connections.filter(({ isOpen }) => isOpen)).toEqual(connections.slice(2));
    expect(connections.slice(2).flatMap(({ channels }) => channels)).toEqual(["news"]);
    // It may have missed a message.
    expect(listener).toHaveBeenCalledOnce();
  },
);

it("a script that too few replicas have acknowledged is not sent again, but the next one moves", async () => {
  const { connections, run } = startNode({ minReplicas: 1 });
  await run();
  connections[0]!.server = withoutReplicas;
  expect(await run()).toMatchObject({ hasRun: true });
  await pass(10);
  expect(await run()).toBe(1);
  expect(connections.map(({ scripts }) => scripts)).toEqual([2, 1]);
});

it.each([
  ["refuses writes", refusing(NOREPLICAS), {}],
  ["has too few replicas", withoutReplicas, { minReplicas: 1 }],
])(
  "a server that %s for a minute gets few connections, keeps the first, and is left soon after a failover",
  async (_, server, options) => {
    const { node, address, connections, run, keepBusy } = startNode(options);
    address.server = server;
    await run();
    await node.subscribe?.("news", () => {});
    const kept = connections.filter(({ isOpen }) => isOpen).slice(0, 1);
    await keepBusy(60_000);
    expect(connections.length).toBeLessThan(30);
    expect(connections.filter(({ scripts }) => scripts > 0)).toEqual(kept);
    expect(connections.filter(({ channels }) => channels.length > 0)).toMatchObject([
      { isOpen: true },
    ]);
    address.server = healthy;
    await keepBusy(3_200);
    expect(await run()).toBe(1);
  },
);

it("a refused script waits only briefly for a new connection that hangs, and later ones do not wait", async () => {
  const { node, address, connections, run } = startNode();
  await run();
  connections[0]!.server = refusing(NOREPLICAS);
  address.greet = () => NEVER;
  const refused = run();
  await pass(10);
  // A later command may overtake it.
  expect(node.ordered).toBe(false);
  connections[0]!.server = healthy;
  expect(await run()).toBe(1);
  await pass(200);
  expect(await refused).toMatchObject({ message: NOREPLICAS });
  expect(node.ordered).toBe(true);
});
