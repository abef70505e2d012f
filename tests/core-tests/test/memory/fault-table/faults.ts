import type { Server } from "./servers.ts";

export const STALL_MS = 1_500;

const DOWN_MS = 300;

/** The columns of the table. Each fault begins when the call does. */
export const FAULTS = {
  stall(servers) {
    for (const server of servers) server.stall(STALL_MS);
  },
  /** The servers have run the first command of the call, and its reply is on its way. */
  lostConnection(servers) {
    for (const server of servers)
      server.clock.after(1.5 * server.latencyMs, () => server.dropConnections());
  },
  /** A single server has no minority, so nothing happens to it. */
  hungMinority(servers) {
    for (const { memory } of servers.slice(0, Math.floor(servers.length / 2))) memory.hang();
  },
  /** A round trip takes 300 ms. */
  slowServer(servers) {
    for (const server of servers) server.latencyMs = 150;
  },
  restartWithData([first]) {
    first?.restart({ downMs: DOWN_MS, keepsData: true });
  },
  restartWithoutData([first]) {
    first?.restart({ downMs: DOWN_MS, keepsData: false });
  },
} satisfies Record<string, (servers: readonly Server[]) => void>;

export type Fault = keyof typeof FAULTS;
