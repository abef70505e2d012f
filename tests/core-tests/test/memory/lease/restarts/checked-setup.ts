import type { Lease, Redlock, UsingOptions } from "@redlatch/core";
import type { ReplacementListener, SendOptions } from "@redlatch/core/internal";
import { notSent } from "../../recording-node.ts";
import { TestSetup } from "../../test-setup.ts";

interface Server {
  readonly listeners: Set<ReplacementListener>;
  replacedMs: number;
  isDown: boolean;
}

interface Restart {
  readonly keepsData?: boolean;
  /** Whether the adapter notices it only when it is asked, as that of a pool does. */
  readonly isHidden?: boolean;
  readonly isOnServer?: (key: string) => boolean;
}

/** Nodes that act like adapters with the server check, except that they never pause. */
export class CheckedSetup extends TestSetup {
  readonly #servers: readonly Server[];

  constructor(nodes = 1) {
    super(nodes);
    this.#servers = this.nodes.map((node) => {
      const server: Server = { listeners: new Set(), replacedMs: -Infinity, isDown: false };
      const { send } = node;
      node.send = async (command, options: SendOptions) => {
        if (server.isDown) throw notSent();
        try {
          return await send(command, options);
        } finally {
          const check = options.serverCheck?.lostKeys;
          if (check && this.clock.monotonicMs() - check.grantedAgoMs() < server.replacedMs)
            check.onReplaced();
        }
      };
      const watchServer = (listener: ReplacementListener) => {
        server.listeners.add(listener);
        return () => server.listeners.delete(listener);
      };
      Object.assign(node, { ordered: true, watchServer });
      return server;
    });
  }

  get listenerCount(): number {
    return this.#servers.reduce((sum, { listeners }) => sum + listeners.size, 0);
  }

  cutOff(index = 0): void {
    this.#servers[index]!.isDown = true;
  }

  reconnect(index = 0): void {
    this.#servers[index]!.isDown = false;
  }

  /** Replaces a server, and gives the holders a moment to react. */
  async restart(index = 0, restart: Restart = {}): Promise<void> {
    const { keepsData, isHidden, isOnServer = () => true } = restart;
    const server = this.#servers[index]!;
    await this.clock.advance(1);
    if (!keepsData) this.node(index).memory.execute(["FLUSHALL"]);
    server.isDown = false;
    server.replacedMs = this.clock.monotonicMs();
    if (!isHidden) for (const listener of [...server.listeners]) listener(isOnServer);
    await this.clock.advance(50);
  }

  delete(...indexes: number[]): void {
    for (const index of indexes) this.node(index).memory.execute(["DEL", "lock:a"]);
  }

  /** How long the key of the lock `a` lives on the first node. Negative if there is none. */
  get ttlMs(): number {
    return Number(this.node(0).memory.execute(["PTTL", "lock:a"]));
  }

  /** Starts work that ignores its signal. `finish` lets it return, and resolves with the code of the call's error. */
  async startCall(call: (work: (lease: Lease) => Promise<void>) => Promise<unknown>) {
    let end = () => {};
    let lease: Lease | undefined;
    const running = call((held) => {
      lease = held;
      return new Promise((resolve) => {
        end = resolve;
      });
    }).then(
      () => "resolved",
      (error) => error.code,
    );
    await this.clock.advance(10);
    const finish = () => {
      end();
      return this.run(running);
    };
    return { lease: lease!, finish };
  }

  startWork(options: UsingOptions = {}, redlock: Redlock = this.redlock()) {
    return this.startCall((work) => redlock.using("a", options, work));
  }
}
