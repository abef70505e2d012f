import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { pollUntil, type RealServer } from "@redlatch/test-servers";
import type { TestContext } from "vitest";

export interface Monitor {
  /** Returns the lines of MONITOR since the last call. Those of commands in scripts contain `lua]`. */
  take(): Promise<string[]>;
}

/** Records the commands that a server runs, until it stops or the test ends. */
export async function startMonitor(context: TestContext, server: RealServer): Promise<Monitor> {
  const socket = connect(server.port, server.host).setEncoding("utf8");
  context.onTestFinished(() => void socket.destroy());
  socket.write("MONITOR\r\n");
  await once(socket, "data");
  let text = "";
  socket.on("error", () => {});
  socket.on("data", (data) => {
    text += data;
  });
  return {
    async take() {
      const mark = randomUUID();
      await server.command("ECHO", mark);
      await pollUntil("the monitor is up to date", () => text.includes(`${mark}"\r\n`));
      const lines = text.split("\r\n");
      const end = lines.findIndex((line) => line.includes(mark));
      text = lines.slice(end + 1).join("\r\n");
      return lines.slice(0, end);
    },
  };
}

/** The writes of scripts to locks, permits, readers and fences, even if they were undone later. */
export const listLockWrites = (lines: readonly string[]): string[] =>
  lines.filter(
    (line) =>
      /lua\] "(SET|ZADD|HSET)" "(lock:|readers-|fence-)/.test(line) && !isDatabaseCheck(line),
  );

/** The adapter for node-redis finds out with such a key which database its client uses. */
const isDatabaseCheck = (line: string): boolean => line.includes('":own"');

/** Only the script of a reading names this field. Locks that are sent beside it may ask INFO, too. */
const isReading = (line: string): boolean => line.includes("eviction_risk");

export const countReadings = (lines: readonly string[]): number => lines.filter(isReading).length;
