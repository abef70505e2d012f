import type { RedisNode } from "@redlatch/core";

/** What a case needs besides sending commands. Everything is optional. */
export interface ConformanceContext {
  /**
   * Makes the server answer nothing for this many milliseconds while its connections stay open. Resolves when the
   * server is silent. Needed for {@link silenceCases}. Use `CLIENT PAUSE` or SIGSTOP. On a Cluster, silence every
   * master.
   */
  readonly silence?: ((ms: number) => Promise<unknown>) | undefined;
}

/** A test case for a node, for any test runner. */
export interface ConformanceCase {
  /** What the node does, for example "refuses an unknown script with NOSCRIPT". */
  readonly name: string;
  /**
   * Runs the case. If the node fails it, rejects with an Error that contains the fact, the value and the node's name.
   * Deletes all its keys.
   */
  run(node: RedisNode, context?: ConformanceContext): Promise<void>;
}
