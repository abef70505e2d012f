import type { BuildCall, LeaseState, Primitive } from "../core.ts";
import { PING } from "../lua/scripts.generated.ts";

/** The lock of one holder, in the data format of redis-semaphore. */
export interface HolderPrimitive extends Primitive {
  /** Completes an attempt that a majority has granted. Resolves with whether it has the lock. */
  confirm(lease: LeaseState): Promise<boolean>;
  /**
   * Deletes the holder's entries, even if another process has written them. It is a single command, so later commands
   * cannot overtake it.
   */
  readonly remove: BuildCall;
}

type Description = Omit<Primitive, "acquire" | "extend" | "repair" | "release">;

/** Other processes may release the lock and tell nobody. So it has no queue or line, and each attempt asks the servers. */
export const describeKey = (key: string): Description => ({
  key,
  resources: [key],
  channels: [],
  queues: [],
  lines: [],
  capacity: 1,
  read: () => ({ script: PING, keys: [key], args: [] }),
});

/** Takes a lock over by refreshing it. If that fails, it stays with its holder. */
export const toTakeOver = (primitive: Primitive): Primitive => ({
  ...primitive,
  acquire: primitive.extend,
  release: primitive.read,
  ignoresToken: true,
});
