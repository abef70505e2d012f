import { createClient } from "redis";
import { Redlock } from "redlatch";
import { nodeRedisNode } from "redlatch/redis";
import { ConfigError, readConfig } from "./config.ts";
import { createHandler } from "./handler.ts";
import { redisSeatStore } from "./seat-store.ts";

/** How long running requests may take at shutdown. */
const SHUTDOWN_MS = 10_000;
/** How much longer those that hold a lock may take. */
const GRACE_MS = 5_000;

function start(): void {
  const { redisUrls, storeUrl, hostname, port, capacity, waitMs } = readConfig(Deno.env.toObject());
  const clients = redisUrls.map((url) => createClient({ url }));
  const redlock = new Redlock(
    clients.map((client) => nodeRedisNode(client)),
    { waitMs },
  );
  redlock.on("nodeFailed", ({ node, cause }) => console.error(`${node} fails: ${cause.message}`));
  redlock.on("nodeRecovered", ({ node }) => console.error(`${node} is back`));
  // After a write that took too long, no request is left to report this.
  redlock.on("lost", ({ error }) => console.error(error.message));

  // If the store is unreachable, requests have to fail at once.
  const storeClient = createClient({ url: storeUrl, disableOfflineQueue: true });
  storeClient.on("error", ({ message }: Error) => {
    // A server that does not know the login command quotes its arguments, which include the password.
    const [reason] = message.split(", with args beginning with:");
    console.error(`the store fails: ${reason}`);
  });
  // A server that is down must not prevent the service from starting.
  for (const client of [...clients, storeClient]) client.connect().catch(() => {});

  const handler = createHandler({ redlock, store: redisSeatStore(storeClient), capacity });
  const onListen = (address: { hostname: string; port: number }) =>
    console.log(`listening on port ${address.port} of ${address.hostname}`);
  const server = Deno.serve({ hostname, port, onListen }, handler);

  let isStopping = false;
  async function stop(): Promise<void> {
    // Ctrl-C can arrive twice: from the terminal and from the package manager.
    if (isStopping) return;
    isStopping = true;
    // The server stops first, because `close` refuses the requests that still wait for their lock.
    const timeLimit = new Promise((resolve) => setTimeout(resolve, SHUTDOWN_MS));
    await Promise.race([server.shutdown(), timeLimit]);
    await redlock.close({ graceMs: GRACE_MS });
    for (const client of [...clients, storeClient]) client.destroy();
    console.log("stopped");
    // Otherwise a request that still runs would go on without its lock.
    Deno.exit();
  }
  for (const name of ["SIGTERM", "SIGINT"] as const) {
    Deno.addSignalListener(name, () => void stop());
  }
}

try {
  start();
} catch (error) {
  if (!(error instanceof ConfigError)) throw error;
  console.error(error.message);
  Deno.exit(1);
}
