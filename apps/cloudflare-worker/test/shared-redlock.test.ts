import { restServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, it, type TestContext } from "vitest";
import { bundle, startMiniflare, worker } from "./workerd.ts";

const KINDS = ["lock", "permit", "reader", "writer"];
const TTL_MS = 3_000;

let pool: ServerPool;
let script: string;

beforeAll(async () => {
  [pool, script] = await Promise.all([startServers(5), bundle("shared-redlock.ts")]);
});

afterAll(() => pool?.stop());

/** Starts a Worker that has one Redlock at module level, and keys of its own. */
async function start({ task, onTestFinished }: TestContext, options = {}, count = 3) {
  const databases = await Promise.all(
    pool.servers.slice(0, count).map((server) => restServer(server)),
  );
  const miniflare = startMiniflare({
    ...worker(script),
    bindings: {
      DATABASES: databases.map(({ url, token }) => ({ url, token })),
      OPTIONS: { keyPrefix: `${task.id}:`, ttlMs: TTL_MS, waitMs: 20_000, ...options },
    },
  });
  onTestFinished(async () => {
    await miniflare.dispose();
    await Promise.all(databases.map((database) => database.stop()));
  });
  const ask = async (path: string) =>
    (await miniflare.dispatchFetch(`http://app.test/${path}`)).json();
  const askAll = (query = "") => Promise.all(KINDS.map((kind) => ask(`${kind}?${query}`)));
  return { databases, ask, askAll };
}

const ALL_DONE = KINDS.map(() => "done");

it.concurrent("leases are extended after the request with the first lease has ended", async (test) => {
  // An extension can take seconds while the other runtimes of this file start.
  const ttlMs = 9_000;
  const { ask, askAll } = await start(test, { ttlMs });
  let hasEnded = false;
  const first = ask("reader?workMs=600").finally(() => {
    hasEnded = true;
  });
  // On a busy machine the key can come and go between two polls.
  const hasBegun = () => hasEnded || pool.servers[0]!.command("EXISTS", `${test.task.id}:reader`);
  await test.expect.poll(hasBegun).toBeTruthy();
  test.expect(await askAll(`workMs=${ttlMs * 1.5}`)).toEqual(ALL_DONE);
  test.expect(await first).toBe("done");
});

it.concurrent("requests that end while they attempt, hold or wait block no later one", async (test) => {
  const { askAll } = await start(test);
  await askAll();
  for (const endMs of [300, 0, 100]) await askAll(`workMs=60000&endMs=${endMs}`);
  test.expect(await askAll()).toEqual(ALL_DONE);
});

it.concurrent("a request that ends while it compares the node lists blocks no later one", async (test) => {
  const { ask, databases } = await start(test, { onNodeListMismatch: "refuse" });
  for (const database of databases) database.halfOpen();
  await ask("lock?endMs=10");
  for (const database of databases) database.heal();
  test.expect(await ask("lock")).toBe("done");
});

it.concurrent.for([
  { count: 3, workMs: 0, path: "in-a-row" },
  { count: 3, workMs: 300, path: "in-a-row" },
  { count: 5, workMs: 0, path: "in-a-row" },
  { count: 5, workMs: 300, path: "in-a-row" },
  { count: 3, workMs: 300, path: "overlapping" },
  { count: 5, workMs: 300, path: "overlapping" },
])(
  "a hung minority of $count databases leaves connections for ten locks of $workMs ms: $path",
  async ({ count, workMs, path }, test) => {
    // The first call takes seconds while all runtimes of this file start on a busy machine.
    const nodeTimeoutMs = 24_000;
    const { ask, databases } = await start(test, { ttlMs: 90_000, nodeTimeoutMs }, count);
    // Without the list of an earlier deployment, the first lock waits for every database.
    const list = databases.map(({ url }) => new URL(url).host).join("\n");
    for (const server of pool.servers)
      await server.command("SET", `node-list:${test.task.id}:`, list);
    for (const database of databases.slice(count / 2)) database.delay(30);
    for (const database of databases.slice(0, count / 2)) database.halfOpen();
    const outcomes = (await ask(`${path}?workMs=${workMs}`)) as number[];
    // A call that finds no free connection waits for a timeout.
    test
      .expect(
        outcomes.filter((ms) => ms < nodeTimeoutMs / 2),
        String(outcomes),
      )
      .toHaveLength(10);
  },
);
