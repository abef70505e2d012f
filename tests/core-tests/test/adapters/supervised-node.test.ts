import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { type Command, type RedisNode, Redlock } from "@redlatch/core";
import {
  type DriverConnection,
  type SupervisedNodeOptions,
  supervisedNode,
} from "@redlatch/driver";
import { outcome, type RealServer, startForwarder, startServers } from "@redlatch/test-servers";
import { build } from "esbuild";
import { it, type TestContext } from "vitest";
import { startPair } from "./masters.ts";
import { openSocket } from "./socket-driver.ts";

// What only supervisedNode has. The other files of this folder test what it shares with the adapters.

const PATIENT = { nodeTimeoutMs: 5_000, ttlMs: 60_000, waitMs: 60_000 };

const send = (node: RedisNode, command: Command) =>
  node.send(command, { key: command[1] ?? "", signal: new AbortController().signal });

/** Starts a server behind a forwarder, and creates a node whose connections are changed by `change`. */
async function setUp(
  { onTestFinished }: TestContext,
  change: (connection: Required<DriverConnection>) => DriverConnection,
  options?: SupervisedNodeOptions,
) {
  const pool = await startServers(1);
  const server = pool.servers[0] as RealServer;
  const target = { host: server.host, port: server.port };
  const forwarder = await startForwarder(target);
  const url = `redis://127.0.0.1:${forwarder.port}`;
  const counts = { opened: 0 };
  const node = supervisedNode(
    "cache",
    (context) => {
      counts.opened++;
      return openSocket(url, context).then(change);
    },
    options,
  );
  onTestFinished(async () => {
    node.close();
    await Promise.all([forwarder.stop(), pool.stop()]);
  });
  return { node, server, target, forwarder, counts };
}

it.concurrent("waiters poll if the connection has no subscribe, and no further one is opened", async (test) => {
  const { node, server, counts } = await setUp(test, ({ send, close }) => ({ send, close }));
  await server.command("SET", "lock:a", "by another", "PX", "600000");
  const waiting = new Redlock([node], PATIENT).using("a", () => "done");
  await test.expect.poll(() => server.command("KEYS", "lock:a:line*")).toHaveLength(1);
  await server.command("DEL", "lock:a");
  test.expect(await outcome(waiting, 30_000)).toBe("done");
  test.expect(counts.opened).toBe(1);
});

it.concurrent("without unsubscribe, a subscription ends with its connection, and the others move to a new one", async (test) => {
  const { node, server } = await setUp(test, ({ unsubscribe: _, ...others }) => others);
  const channels = () => test.expect.poll(() => server.command("PUBSUB", "CHANNELS"));
  let heard = 0;
  const endLast = await node.subscribe?.("stays", () => void heard++);
  const end = await node.subscribe?.("ends", () => {});
  // Like the core, which ignores that the subscription could not be ended at once.
  await end?.().catch(() => {});
  await channels().toEqual(["stays"]);
  await server.command("PUBLISH", "stays", "");
  await test.expect.poll(() => heard).toBe(1);
  await endLast?.();
  await channels().toEqual([]);
});

it.concurrent("a lost connection fails no call, although the driver never calls onClose", async (test) => {
  await using pool = await startServers(1);
  const server = pool.servers[0] as RealServer;
  const node = supervisedNode("cache", async (context) => {
    const { promise: closed, resolve: onClose } = Promise.withResolvers();
    const { send, close } = await openSocket(server.url, { ...context, onClose });
    const failure = () => closed.then(() => Promise.reject(new Error("Broken pipe (os error 32)")));
    return { send: (...args) => Promise.race([send(...args), failure()]), close };
  });
  test.onTestFinished(() => node.close());
  const lease = await new Redlock([node], PATIENT).acquire("a");
  await server.command("CLIENT", "KILL", "ID", `${await send(node, ["CLIENT", "ID"])}`);
  await lease.extend();
  await lease.release();
  test.expect(await server.command("EXISTS", "lock:a")).toBe(0);
});

it.concurrent("node.close() also ends a replaced connection that still waits for answers", async (test) => {
  const { node, forwarder } = await setUp(test, (connection) => connection);
  await node.subscribe?.("a", () => {});
  forwarder.silence();
  const unanswered = outcome(send(node, ["GET", "a"]), 60_000);
  await test.expect.poll(() => outcome(send(node, ["PING"]), 200)).toBe("PONG");
  test.expect(node.ordered).toBe(false);
  node.close();
  test.expect(await outcome(unanswered)).toBeInstanceOf(Error);
  forwarder.heal();
  await test.expect.poll(() => forwarder.connections).toBe(0);
});

it.concurrent("a node with `ordered: false` recovers from a silent connection and from a failover", async (test) => {
  const options = { ordered: false };
  const { node, server, target, forwarder } = await setUp(test, (same) => same, options);
  const redlock = new Redlock([node], { ...PATIENT, nodeTimeoutMs: 1_000 });
  await redlock.using("a", () => {});
  forwarder.silence();
  test.expect(await redlock.using("b", () => "done")).toBe("done");
  await using pool = await startServers(1);
  const next = pool.servers[0] as RealServer;
  await server.command("REPLICAOF", next.host, `${next.port}`);
  target.port = next.port;
  test.expect(await redlock.using("c", () => next.command("EXISTS", "lock:c"))).toBe(1);
  await redlock.close({ graceMs: 0 });
});

it.concurrent.for([true, false])(
  "a silent connection is replaced although the driver's own timeout rejects each command (ordered: %s)",
  async (ordered, test) => {
    const timeOut = () => sleep(250).then(() => Promise.reject(new Error("Request timed out")));
    const { node, forwarder } = await setUp(
      test,
      (connection) => ({
        ...connection,
        send: (...args) => Promise.race([connection.send(...args), timeOut()]),
      }),
      { ordered },
    );
    const ping = () => outcome(send(node, ["PING"]));
    await test.expect.poll(ping).toBe("PONG");
    forwarder.silence();
    test.expect(await ping()).toMatchObject({ message: "Request timed out" });
    await test.expect.poll(ping).toBe("PONG");
  },
);

it("the entry loads and locks, also with minReplicas, where there is neither process nor Buffer", async ({
  expect,
  onTestFinished,
}) => {
  const root = fileURLToPath(new URL("../../../..", import.meta.url));
  const contents = `export { Redlock } from "./packages/core/src/index.ts";
    export { supervisedNode } from "./packages/driver/src/index.ts";`;
  // On this platform an import of a module of Node fails the build.
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root },
    tsconfig: `${root}/tsconfig.sources.json`,
    platform: "neutral",
    bundle: true,
    format: "iife",
    globalName: "entry",
    write: false,
  });
  const webApis = { AbortController, AbortSignal, TextDecoder, TextEncoder, console, crypto };
  const timing = { clearTimeout, performance, queueMicrotask, setTimeout };
  const entry: { Redlock: typeof Redlock; supervisedNode: typeof supervisedNode } = runInNewContext(
    `${outputFiles[0]?.text}; entry`,
    { ...webApis, ...timing },
  );
  const { master, replica } = await startPair();
  for (const [minReplicas, server] of [master, replica].entries()) {
    const options = { minReplicas, timeoutMs: 5_000 };
    const node = entry.supervisedNode(
      "cache",
      (context) => openSocket(master.url, context),
      options,
    );
    onTestFinished(() => node.close());
    const name = `ключ ${minReplicas}`;
    const redlock = new entry.Redlock([node], { ttlMs: 60_000 });
    expect(await redlock.using(name, () => server.command("EXISTS", `lock:${name}`))).toBe(1);
  }
});
