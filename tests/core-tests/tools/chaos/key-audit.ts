import type { Lease } from "@redlatch/core";
import { Redis } from "ioredis";
import type { AuditReport } from "./messages.ts";

interface AuditedLease {
  readonly lease: Lease;
  readonly ttlMs: number;
}

/** What a server has for each key. */
interface Reading {
  readonly values: readonly (string | null)[];
  /** Since when it has certainly run without a restart. */
  readonly sinceMs: number;
}

const READ_WITHIN_MS = 300;
const RECONNECT_AFTER_MS = 50;

/** Compares what a client believes with the keys on the servers, over connections that no fault of the network meets. */
export class KeyAudit {
  readonly #connections: readonly Redis[];
  readonly #readyMs = new Map<Redis, number>();
  readonly #unbacked = new Set<string>();
  #checks = 0;

  constructor(urls: readonly string[]) {
    this.#connections = urls.map((url) => {
      const connection = new Redis(url, {
        commandTimeout: READ_WITHIN_MS,
        enableOfflineQueue: false,
        retryStrategy: () => RECONNECT_AFTER_MS,
      });
      // The run kills servers on purpose.
      connection.on("error", () => {});
      connection.on("ready", () => this.#readyMs.set(connection, Date.now()));
      return connection;
    });
  }

  /**
   * The majority that has granted a deadline must keep the key until then. So a lease is unbacked if a majority lacks
   * it before that deadline. A server does not count if it gives no answer, or may have restarted since the grant.
   */
  async check(leases: readonly AuditedLease[]): Promise<void> {
    const deadlinesMs = leases.map(({ lease }) => lease.deadline);
    const keys = leases.map(({ lease }) => `lock:${lease.resources[0]}`);
    const all = await Promise.all(this.#connections.map((each) => this.#read(each, keys)));
    const readings = all.filter((reading) => reading !== undefined);
    const quorum = (all.length >> 1) + 1;
    for (const [index, { lease, ttlMs }] of leases.entries()) {
      const deadlineMs = deadlinesMs[index] as number;
      const witnesses = readings.filter(({ sinceMs }) => sinceMs < deadlineMs - ttlMs);
      if (witnesses.length < quorum || Date.now() >= deadlineMs || !lease.isHeld()) continue;
      this.#checks++;
      const lacking = witnesses.filter(({ values }) => !values[index]?.startsWith(lease.token));
      if (lacking.length >= quorum) this.#unbacked.add(keys[index] as string);
    }
  }

  get report(): AuditReport {
    return { checks: this.#checks, unbacked: [...this.#unbacked] };
  }

  end(): void {
    for (const connection of this.#connections) connection.disconnect();
  }

  async #read(connection: Redis, keys: readonly string[]): Promise<Reading | undefined> {
    const values = await connection.mget(...keys).catch(() => undefined);
    return values && { values, sinceMs: this.#readyMs.get(connection) ?? Infinity };
  }
}
