import { CHECK_FENCE } from "../lua/scripts.generated.ts";
import { formatValue } from "../runtime/format-value.ts";

/**
 * Makes a Lua script of yours refuse late writers. If the fencing token is smaller than the largest one seen, the
 * script does not run, and Redis replies with an error that begins with `STALE_TOKEN`.
 *
 * The new script takes the key of the fence as `KEYS[1]` and the token as `ARGV[1]`. Your own keys and arguments
 * begin at 2. Keep the fence on the same server as the data (in a Cluster: in the same slot), also after the data is
 * deleted. It has no expiry. Works with EVAL and EVALSHA of any client.
 *
 * Redis never evicts the fence if `maxmemory-policy` is `noeviction` or one of the `volatile-` policies, but the latter
 * can evict locks. A full server refuses writes if it has nothing left to evict. The data can share a server with your
 * locks, but one failover can then lose both the lock and the fence that would have stopped its old holder.
 *
 * @param lua - Your script. It may also only read. It cannot have `flags=no-writes` or be sent with EVAL_RO, because
 *   the guard itself writes.
 * @returns the script to send.
 * @throws TypeError if `lua` is not a non-empty string.
 * @example
 * ```ts
 * import { fenceGuard } from "@redlatch/core";
 * import type { Redis } from "ioredis";
 *
 * const SET_PRICE = fenceGuard("return redis.call('SET', KEYS[2], ARGV[2])");
 *
 * async function setPrice(redis: Redis, price: number, token: number): Promise<void> {
 *   await redis.eval(SET_PRICE, 2, "{price:7}:fence", "{price:7}", token, price);
 * }
 * ```
 */
export function fenceGuard(lua: string): string {
  if (typeof lua !== "string" || !lua) {
    throw new TypeError(`lua must be a non-empty string with a script, got ${formatValue(lua)}`);
  }
  // `#!lua flags=…` has to stay the first line.
  const [shebang = ""] = /^#![^\n]*\n/.exec(lua) ?? [];
  return shebang + CHECK_FENCE.lua + lua.slice(shebang.length);
}
