import {
  type Clock,
  isRedlockError,
  type Lease,
  Redlock,
  type RedlockOptions,
} from "@redlatch/core";
import { type MemoryNode, memoryNode, virtualClock } from "@redlatch/testing";

export const TTL_MS = 10_000;

/** The lock `job` on the servers A to E, in virtual time. A list of servers is a string, such as "ABC". */
export class ContestedLock {
  readonly clock = virtualClock();
  /** How far the clock of server A is ahead. */
  offsetMs = 0;
  /** Asks for the lock during `wait`. */
  rival: Redlock;
  /** Whether the first holder relies on its lock. */
  isHeld = (): boolean => false;
  hadSecondHolder = false;
  readonly #options: RedlockOptions;
  readonly #servers = [..."ABCDE"].map((name) => {
    const wallMs = () => this.clock.wallMs() + (name === "A" ? this.offsetMs : 0);
    return memoryNode({ name, clock: { wallMs } });
  });
  /** Calls by owner need tokens of one length. */
  #tokens = 100_000;

  /** @param options - The defaults of all processes. */
  constructor(options: RedlockOptions = {}) {
    this.#options = options;
    this.rival = this.startProcess();
  }

  servers(list = "ABC"): MemoryNode[] {
    return this.#servers.filter(({ name }) => list.includes(name));
  }

  startProcess(options: RedlockOptions = {}, list = "ABC"): Redlock {
    const random = { uniform: () => 0.5, token: () => `t${++this.#tokens}` };
    const defaults = { clock: this.clock, random, ttlMs: TTL_MS, ...this.#options };
    return new Redlock(this.servers(list), { ...defaults, ...options });
  }

  /** A clock for a process whose time is wrong. */
  skewClock(offsetMs: number): Clock {
    const { clock } = this;
    return {
      monotonicMs: () => clock.monotonicMs(),
      wallMs: () => clock.wallMs() + offsetMs,
      after: clock.after.bind(clock),
    };
  }

  /**
   * Acquires the lock on a bare majority, as after a race whose loser has had the other servers for a moment. The lease
   * expires unless `autoExtend` is set, because an extension would put its key on the other servers, too.
   */
  async hold(options: RedlockOptions = {}, list = "ABC"): Promise<Lease> {
    const others = this.servers(list.slice(Math.floor(list.length / 2) + 1));
    for (const server of others) server.execute(["SET", "lock:job", "loser", "PX", "100"]);
    const holder = this.startProcess({ autoExtend: false, ...options }, list);
    const lease = await this.run(holder.acquire("job"));
    this.isHeld = () => lease.isHeld();
    return lease;
  }

  /** Lets whole seconds pass. The rival asks after each. */
  async wait(ms = 1_000): Promise<void> {
    for (let waitedMs = 0; waitedMs < ms; waitedMs += 1_000) {
      await this.clock.advance(1_000);
      if ((await this.isAvailable("job")) && this.isHeld()) this.hadSecondHolder = true;
    }
  }

  /** Whether the rival gets this lock. */
  async isAvailable(resource: string): Promise<boolean> {
    try {
      return (await this.run(this.rival.tryUsing(resource, () => {}))).ran;
    } catch (error) {
      if (isRedlockError(error, "QUORUM_UNREACHABLE")) return false;
      throw error;
    }
  }

  /** Calls `inspect` until no node abstains or fails. */
  async waitForQuarantine(): Promise<void> {
    for (let seconds = 0; seconds < 120; seconds++) {
      const { nodes } = await this.run(this.rival.inspect("any"));
      if (nodes.every(({ state }) => state === "free")) return;
      await this.wait();
    }
    throw new Error("a node still abstains or fails");
  }

  run<Value>(promise: Promise<Value>): Promise<Value> {
    return this.clock.runUntil(promise, 120_000);
  }
}
