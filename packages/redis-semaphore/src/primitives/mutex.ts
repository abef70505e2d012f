import type { BuildCall, Script } from "../core.ts";
import {
  MUTEX_ACQUIRE,
  MUTEX_REFRESH,
  MUTEX_REMOVE,
  MUTEX_RESTORE,
  MUTEX_UNDO,
} from "../lua/scripts.generated.ts";
import { describeKey, type HolderPrimitive } from "./primitive.ts";

/**
 * A key whose value is the identifier. An attempt sets it to a token of its own, which the first extension replaces.
 * Attempts and even processes can have the same identifier, so the undo of one would delete the lock of another.
 */
export function createMutex(key: string, identifier: string): HolderPrimitive {
  const build =
    (script: Script): BuildCall =>
    (_, { value }, ms) => ({
      script,
      keys: [key],
      args: [value, `${ms}`, identifier],
      sendsText: true,
    });
  return {
    ...describeKey(key),
    acquire: build(MUTEX_ACQUIRE),
    confirm: (lease) => lease.extender.extend().then(() => true),
    extend: build(MUTEX_REFRESH),
    repair: build(MUTEX_RESTORE),
    release: build(MUTEX_UNDO),
    remove: build(MUTEX_REMOVE),
  };
}
