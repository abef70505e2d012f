import { nextTick } from "@redlatch/connection";
import type { Driver, Socket } from "../client.ts";

/**
 * The most commands in one write. The server executes them while the next ones are prepared. With larger writes the two
 * would wait for each other.
 *
 * On one server behind a round trip, shared writes cost some throughput: tasks that share a write get their replies
 * together, so they all wait for the network at the same time, and then for the CPU.
 */
const AT_ONCE = 32;

/**
 * Creates a function to call before each command. It collects the commands of one tick in a few writes, with `cork()`
 * of Node's streams. A single command is written at once, and so is the first of several, unless the last tick had
 * several too.
 *
 * Without `stream` or `cork()` every command is written by itself. That is slower, but works.
 */
export function createBatching(): (driver: Driver) => void {
  let corked: Socket | undefined;
  let count = 0;
  let isBusy = false;
  const uncork = (): void => {
    // The driver may have another socket by now, so this one was kept.
    corked?.uncork?.();
    corked = undefined;
  };
  const endTick = (): void => {
    isBusy = count > 1;
    count = 0;
    uncork();
  };
  return (driver) => {
    count++;
    if (count === 1) {
      nextTick(endTick);
      if (!isBusy) return;
    }
    if (count % AT_ONCE === 1) uncork();
    if (corked) return;
    corked = driver.stream;
    corked?.cork?.();
  };
}
