import { once } from "node:events";
import { createConnection } from "node:net";
import { onMessage } from "./lines.ts";
import type { FromDetector, Leaving, ToDetector, Visit, Won } from "./messages.ts";

/** A client's connection to the resource. */
export interface OverlapDetectorConnection {
  /** Resolves when a new process may connect to the servers. */
  readonly started: Promise<void>;
  /** Whether the run is over. */
  readonly stopping: boolean;
  /** Resolves with the number of the entry when it is recorded. */
  enter(visit: Visit): Promise<number>;
  leave(entry: number, leaving: Leaving): Promise<void>;
  acquired(won: Won): void;
  /** Reports that its first call has ended. */
  asked(): void;
  end(): void;
}

/** Connects, and reports that the client is ready. */
export async function connectOverlapDetector(
  port: number,
  client: number,
): Promise<OverlapDetectorConnection> {
  const socket = createConnection({ host: "127.0.0.1", port, noDelay: true });
  await once(socket, "connect");
  const waiting = new Map<number, () => void>();
  let ids = 0;
  let stopping = false;
  const { promise: started, resolve: start } = Promise.withResolvers<void>();
  onMessage<FromDetector>(socket, (message) => {
    if (message.type === "stop") stopping = true;
    else if (message.type === "start") start();
    else waiting.get(message.id)?.();
  });
  const send = (message: ToDetector) => socket.write(`${JSON.stringify(message)}\n`);
  /** Written at once, so that only a pause of the process can come between the caller's check and the entry. */
  const ask = (make: (id: number) => ToDetector) => {
    const id = ids++;
    return new Promise<number>((resolve) => {
      waiting.set(id, () => {
        waiting.delete(id);
        resolve(id);
      });
      send(make(id));
    });
  };
  send({ type: "ready", client });
  return {
    started,
    get stopping() {
      return stopping;
    },
    enter: (visit) => ask((id) => ({ type: "enter", id, ...visit })),
    leave: async (entry, leaving) => {
      await ask((id) => ({ type: "leave", id, entry, ...leaving }));
    },
    acquired: (won) => send({ type: "acquired", ...won }),
    asked: () => send({ type: "asked" }),
    end: () => socket.end(),
  };
}
