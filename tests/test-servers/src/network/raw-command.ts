import { createConnection } from "node:net";
import { encode, type Parsed, parse, type Reply, ReplyError } from "./resp.ts";

/** On a busy machine, even a healthy server can take seconds to answer. */
const TIMEOUT_MS = 10_000;

export interface RawCommand {
  readonly host: string;
  readonly port: number;
  readonly password?: string | undefined;
  readonly args: readonly string[];
}

/**
 * Sends one command over its own connection, so that no driver queues, repeats or rewrites it.
 *
 * @throws ReplyError if the server answers with an error. Error if it does not answer in time.
 */
export function rawCommand(command: RawCommand): Promise<Reply> {
  const { host, port, password, args } = command;
  const requests = password === undefined ? [args] : [["AUTH", password], args];
  return new Promise((resolve, reject) => {
    const socket = createConnection({ host, port, noDelay: true });
    const finish = (settle: () => void) => {
      clearTimeout(timer);
      socket.destroy();
      settle();
    };
    const giveUp = () => {
      const fact = `no reply to ${args[0]} from ${host}:${port} within ${TIMEOUT_MS} ms`;
      finish(() => reject(new Error(fact)));
    };
    // If this process was paused, timers run first. One more turn lets it read the reply that has arrived meanwhile.
    const timer = setTimeout(() => setImmediate(giveUp), TIMEOUT_MS);
    let received: Buffer = Buffer.alloc(0);
    socket.on("data", (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      const reply = lastReply(received, requests.length);
      if (reply === undefined) return;
      finish(() => (reply instanceof ReplyError ? reject(reply) : resolve(reply)));
    });
    socket.on("error", (error) => finish(() => reject(error)));
    socket.on("close", () => {
      finish(() => reject(new Error(`${host}:${port} closed the connection before its reply`)));
    });
    socket.write(requests.map(encode).join(""));
  });
}

/** Returns the reply with this number, or an earlier error. Undefined if the reply is not complete yet. */
function lastReply(bytes: Buffer, count: number): Reply | undefined {
  let parsed: Parsed | undefined;
  for (let number = 0; number < count; number++) {
    parsed = parse(bytes, parsed?.end ?? 0);
    if (parsed === undefined) return undefined;
    if (parsed.reply instanceof ReplyError) return parsed.reply;
  }
  return parsed?.reply;
}
