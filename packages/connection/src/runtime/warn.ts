import { perProcess } from "./attach.ts";

/** Prints each warning once, however many clients a process creates. */
export function warnOnce(message: string): void {
  const printed = perProcess("warnings", () => new Set<string>());
  if (!printed.has(message)) console.warn(`[redlatch] ${message}`);
  printed.add(message);
}
