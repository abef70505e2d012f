import { createSocket } from "node:dgram";
import { once } from "node:events";
import { type AddressInfo, createConnection, createServer, type Server } from "node:net";

const HOST = "127.0.0.1";

/**
 * Reserves a port until this process exits. A server can still listen there, if it asks for the port by its number.
 *
 * @param wanted - The port, or 0 to let the system choose one.
 * @returns The port, or undefined if it is in use or already reserved.
 */
export async function reservePort(wanted: number): Promise<number | undefined> {
  const listener = createServer();
  try {
    // UDP comes first: even a brief listener on a reserved port could keep another test's server from restarting.
    if (wanted !== 0) await bindUdpPort(wanted);
    await once(listener.listen(wanted, HOST), "listening");
    const { port } = listener.address() as AddressInfo;
    if (wanted === 0) await bindUdpPort(port);
    await keepConnection(listener, port);
    return port;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EADDRINUSE") return undefined;
    throw error;
  } finally {
    listener.close();
  }
}

/** Only one socket can bind a UDP port, so a second reservation of the same number fails in any process. */
async function bindUdpPort(port: number): Promise<void> {
  const socket = createSocket("udp4").unref();
  socket.once("error", () => socket.close());
  await once(socket.bind(port, HOST), "listening");
}

/** While a port has a connection, Linux chooses it neither for `listen(0)` nor for an outgoing connection. */
async function keepConnection(listener: Server, port: number): Promise<void> {
  listener.on("connection", (socket) => socket.unref().on("error", () => {}));
  const client = createConnection(port, HOST);
  await Promise.all([once(client, "connect"), once(listener, "connection")]);
  client.unref().on("error", () => {});
}
