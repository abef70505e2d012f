import {
  type RealServer,
  type RestServer,
  restServer,
  type ServerOptions,
  type ServerPool,
  startCluster,
  startServers,
} from "@redlatch/test-servers";

/** The settings of a program for one server. */
export interface ToldServer {
  readonly name: string;
  readonly url: string;
  /** The address of the same server over HTTP, if it has one. */
  readonly rest?: { readonly url: string; readonly token: string };
}

export interface Servers extends AsyncDisposable {
  readonly told: readonly ToldServer[];
}

/** Starts real servers that can also be reached over HTTP, like Upstash's. */
export async function startBoth(
  count = 3,
  options?: ServerOptions,
): Promise<Servers & { readonly real: readonly RealServer[] }> {
  const pool: ServerPool = await startServers(count, options);
  const rests: RestServer[] = await Promise.all(pool.servers.map((server) => restServer(server)));
  return {
    real: pool.servers,
    told: pool.servers.map(({ name, url }, index) => {
      const { url: restUrl, token } = rests[index]!;
      return { name, url, rest: { url: restUrl, token } };
    }),
    async [Symbol.asyncDispose]() {
      await Promise.all(rests.map((rest) => rest.stop()));
      await pool.stop();
    },
  };
}

/** Starts a cluster. Clients get the address of one of its servers. */
export async function startOneCluster(): Promise<Servers> {
  const pool = await startCluster(3);
  const [{ name, url }] = pool.servers as [RealServer];
  return { told: [{ name, url }], [Symbol.asyncDispose]: () => pool.stop() };
}
