import { once } from "node:events";
import { createConnection, createServer as createTcpServer, type Socket } from "node:net";
import { type ConnectionOptions, createServer as createTlsServer } from "node:tls";
import { freePort } from "./free-port.ts";
import type { ProxyTarget } from "./tcp-proxy.ts";

/**
 * A proxy on 127.0.0.1 that can treat open connections and new ones differently, like a broken network path or a
 * managed service.
 */
export interface Forwarder extends AsyncDisposable {
  readonly host: "127.0.0.1";
  readonly port: number;
  /** The number of open connections. */
  readonly connections: number;
  /** Keeps the connections that are open now, but delivers nothing on them until heal(). New connections work. */
  silence(): void;
  /** Delivers what silence() held back. */
  heal(): void;
  /**
   * Tells all clients that their endpoint moves to another port within `seconds`, with the push message of Redis Cloud
   * and Redis Software. Works with RESP3 clients whose replies are small, because the message is sent between two
   * pieces of data.
   */
  announceMove(port: number, seconds?: number): void;
  stop(): Promise<void>;
}

/** For the `tls` option of a client: a key that both sides know, so that no certificate is needed. */
export const PRE_SHARED_KEY: ConnectionOptions = {
  ciphers: "PSK",
  maxVersion: "TLSv1.2",
  pskCallback: () => ({ identity: "test", psk: Buffer.from("a key for tests") }),
  checkServerIdentity: () => undefined,
};

/**
 * Starts a forwarder in front of a server.
 *
 * @param options - With `tls: true`, clients have to speak TLS, with {@link PRE_SHARED_KEY}.
 */
export async function startForwarder(
  target: ProxyTarget,
  options: { readonly tls?: boolean } = {},
): Promise<Forwarder> {
  const open = new Map<Socket, Socket>();
  const accept = (client: Socket): void => {
    const server = createConnection({ ...target, noDelay: true });
    open.set(client, server);
    client.pipe(server);
    server.pipe(client);
    for (const [socket, other] of [
      [client, server],
      [server, client],
    ] as const) {
      socket.on("error", () => {});
      socket.on("close", () => {
        other.destroy();
        open.delete(client);
      });
    }
  };
  const { ciphers, maxVersion } = PRE_SHARED_KEY;
  const listener = options.tls
    ? createTlsServer(
        { ciphers, maxVersion, pskCallback: () => Buffer.from("a key for tests") },
        accept,
      )
    : createTcpServer({ noDelay: true }, accept);
  const ownPort = await freePort();
  listener.listen(ownPort, "127.0.0.1");
  await once(listener, "listening");
  const sockets = (): Socket[] => [...open].flat();
  const stop = async (): Promise<void> => {
    const closed = once(listener, "close");
    listener.close();
    for (const socket of sockets()) socket.destroy();
    await closed;
  };
  return {
    host: "127.0.0.1",
    port: ownPort,
    get connections() {
      return open.size;
    },
    silence: () => {
      for (const socket of sockets()) socket.pause();
    },
    heal: () => {
      for (const socket of sockets()) socket.resume();
    },
    announceMove: (port, seconds = 10) => {
      const endpoint = `127.0.0.1:${port}`;
      const push = `>4\r\n+MOVING\r\n:1\r\n:${seconds}\r\n$${endpoint.length}\r\n${endpoint}\r\n`;
      for (const client of open.keys()) client.write(push);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}
