import type { Connection } from "../driver.ts";
import type { ServerChecks } from "./server-checks.ts";

/**
 * Finds and reads the masters of held keys after a Cluster has lost a connection. Only the driver knows which server has
 * a key now, and it finds that out by commands.
 */
export class MasterSearch {
  readonly cluster: Connection;
  readonly #checks: ServerChecks;
  /** The addresses with a probe in flight. */
  readonly #probed = new Set<string | undefined>();

  constructor(cluster: Connection, checks: ServerChecks) {
    this.cluster = cluster;
    this.#checks = checks;
  }

  /** Sends one probe for each unread master, however many keys it has. */
  tryMasters(keys: readonly string[]): "unread" | "known" {
    if (!this.cluster.findMaster) return "known";
    const keyByAddress = new Map(keys.map((key) => [this.cluster.findAddress?.(key), key]));
    const unread = [...keyByAddress].filter(([, key]) => !this.#hasReadMaster(key));
    for (const [address, key] of unread) {
      if (this.#probed.has(address)) continue;
      this.#probed.add(address);
      this.#probeAndRead(key).then(() => this.#probed.delete(address));
    }
    return unread.length > 0 ? "unread" : "known";
  }

  #hasReadMaster(key: string): boolean {
    const master = this.cluster.findMaster?.(key);
    return master !== undefined && this.#checks.hasRead(master);
  }

  /** The reading makes all holders there ask, so it waits until the master accepts keys. */
  async #probeAndRead(key: string): Promise<void> {
    try {
      await this.cluster.send(["PTTL", key], key);
      const master = this.cluster.findMaster?.(key);
      if (master) await this.#checks.readMaster(master, key);
    } catch {
      // The next poll tries again.
    }
  }
}
