import { createInterface } from "node:readline";
import type { Readable } from "node:stream";

/** Calls `listener` with each message of a stream that has one JSON value in each line. */
export function onMessage<Message>(input: Readable, listener: (message: Message) => void): void {
  const lines = createInterface({ input });
  lines.on("line", (line) => listener(JSON.parse(line)));
  // The other process was killed. The end of its connection shows that.
  lines.on("error", () => {});
}
