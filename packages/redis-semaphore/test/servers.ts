import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis, type RedisOptions } from "ioredis";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import { releaseAll } from "./libraries.ts";

type Options = Omit<RedisOptions, "replyMapping">;

/** Three servers for a test file, emptied before each test, and clients that are closed after it. */
export function useServers(): {
  readonly pool: ServerPool;
  /** The clients of this test, one for each server. */
  clients: Redis[];
  connect(server?: number, options?: Options): Redis;
} {
  const setup = { clients: [] as Redis[], connect } as {
    pool: ServerPool;
    clients: Redis[];
    connect: typeof connect;
  };
  const open = new Set<Redis>();
  function connect(server = 0, options: Options = {}): Redis {
    const client = new Redis(setup.pool.servers[server]?.url ?? "", options);
    // Tests stop servers on purpose.
    client.on("error", () => {});
    open.add(client);
    return client;
  }
  beforeAll(async () => {
    setup.pool = await startServers(3);
  });
  beforeEach(async () => {
    await Promise.all(setup.pool.servers.map((server) => server.flush()));
    setup.clients = setup.pool.servers.map((_, index) => connect(index));
    // Impatient locks must not have to wait for connections.
    await Promise.all(setup.clients.map((client) => client.ping()));
  });
  afterEach(async () => {
    await releaseAll();
    for (const client of open) client.disconnect();
    open.clear();
  });
  afterAll(() => setup.pool.stop());
  return setup;
}
