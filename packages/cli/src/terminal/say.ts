import { printable } from "./printable.ts";
import type { Terminal } from "./terminal.ts";

/** Writes one line that is no error. It goes to standard error, because standard output belongs to the command. */
export function say({ stderr }: Pick<Terminal, "stderr">, text: string): void {
  stderr.write(`redlatch: ${printable(text)}\n`);
}
