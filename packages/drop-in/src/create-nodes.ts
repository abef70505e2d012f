import {
  checkRuntime,
  createNodeGroup,
  type NodeGroup,
  type RedisNode,
  RedlockEventEmitter,
  systemClock,
} from "@redlatch/core/internal";

/** A client that runs scripts: of ioredis, ioredis-mock, node-redis 2 and 3, and others with these two methods. */
export interface ScriptClient {
  eval(...args: never[]): unknown;
  evalsha(...args: never[]): unknown;
}

/**
 * Runs a script through a client, and returns a promise of the reply. Each replaced package passes the arguments in its
 * own form, and a wrapper of a client may understand no other.
 *
 * @param args - The keys, and then the other arguments.
 */
export type CallScript = (
  client: Record<keyof ScriptClient, (...args: unknown[]) => unknown>,
  method: keyof ScriptClient,
  script: string,
  keyCount: number,
  args: string[],
) => unknown;

/**
 * Makes a node of each client. Commands go through the client itself, so they use its `keyPrefix`, its queue and its
 * timeouts. The nodes are in the order of the clients, and their names are `client 1`, `client 2` and so on.
 */
export function createNodes(clients: readonly ScriptClient[], call: CallScript): RedisNode[] {
  // The constructors of all replacements get here.
  checkRuntime();
  return clients.map((client, index) => ({
    name: `client ${index + 1}`,
    // The replaced packages rely on the order, too. After a reconnect, ioredis repeats commands in their order.
    ordered: true,
    atMostOnce: false,
    async send(command) {
      const [name, script, keyCount] = command;
      const args = command.slice(3);
      // A stub in a test may have only `evalsha`, or an `eval` that returns nothing.
      const method = name === "EVAL" && typeof client.eval === "function" ? "eval" : "evalsha";
      return (await call(client as never, method, script as string, Number(keyCount), args)) ?? 0;
    },
  }));
}

/** Without this listener, the core would print a warning when a server fails. The replaced packages print nothing. */
function createEvents(): RedlockEventEmitter {
  const events = new RedlockEventEmitter();
  events.on("nodeFailed", () => {});
  return events;
}

/** Not created at import, where an old runtime would fail before `checkRuntime` can say why. */
let sharedEvents: RedlockEventEmitter | undefined;

export function groupNodes(nodes: readonly RedisNode[]): NodeGroup {
  sharedEvents ??= createEvents();
  return createNodeGroup(nodes, systemClock, sharedEvents);
}
