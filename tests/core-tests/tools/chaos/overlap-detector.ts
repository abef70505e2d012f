import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { onMessage } from "./lines.ts";
import type { FromDetector, ToDetector, Won } from "./messages.ts";
import { Occupancy } from "./occupancy.ts";

/** The resource: a service that lets everybody in and records when. */
export interface OverlapDetector {
  readonly port: number;
  readonly occupancy: Occupancy;
  readonly won: readonly Won[];
  /** The processes that have started in an outage, and whose first call has ended. */
  readonly asked: ReadonlySet<number>;
  isReady(client: number): boolean;
  /** Tells a new process to connect to the servers. */
  tellToStart(client: number): void;
  /** Tells all clients to finish. */
  tellToStop(): void;
  close(): Promise<void>;
}

/**
 * Starts the resource. A client gets an answer when its entry or leaving is recorded, and releases its lock only after
 * that. So the recorded stays are never too long.
 */
export async function startOverlapDetector(): Promise<OverlapDetector> {
  const occupancy = new Occupancy();
  const won: Won[] = [];
  const asked = new Set<number>();
  const sockets = new Set<Socket>();
  const ready = new Map<number, Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    let client: number;
    sockets.add(socket);
    socket.on("error", () => {});
    onMessage<ToDetector>(socket, (message) => {
      if (message.type === "ready") {
        client = message.client;
        ready.set(client, socket);
      } else if (message.type === "asked") {
        asked.add(client);
      } else if (message.type === "acquired") {
        won.push({ roundMs: message.roundMs, acquiredMs: message.acquiredMs });
      } else if (message.type === "enter") {
        occupancy.enter(client, message.id, message, Date.now());
        say(socket, { type: "done", id: message.id });
      } else {
        occupancy.leave(client, message.entry, message, Date.now());
        say(socket, { type: "done", id: message.id });
      }
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    occupancy,
    won,
    asked,
    isReady: (client) => ready.has(client),
    tellToStart: (client) => say(ready.get(client) as Socket, { type: "start" }),
    tellToStop: () => {
      for (const socket of sockets) say(socket, { type: "stop" });
    },
    close: () => closeAll(server, sockets),
  };
}

const say = (socket: Socket, message: FromDetector): void => {
  if (socket.writable) socket.write(`${JSON.stringify(message)}\n`);
};

async function closeAll(server: Server, sockets: Iterable<Socket>): Promise<void> {
  for (const socket of sockets) socket.destroy();
  server.close();
  await once(server, "close");
}
