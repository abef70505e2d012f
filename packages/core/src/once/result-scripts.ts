import { memoize } from "../nodes/script.ts";
import { RELEASE_KEYS } from "../primitives/mutex/mutex-scripts.ts";

/*
 * A record is `<fencing token> <tail ms> <payload>`. Its key outlives the result by the tail, so that it still overrules
 * older records on other nodes. An empty payload says that the result was forgotten.
 */

const READ_RECORD = `local recordKey = table.remove(KEYS)
local record = redis.call('GET', recordKey)
local space = record and record:find(' ', 1, true)
`;

/** When a node runs the script of the mutex. Otherwise it only reads the record, and denies the lock. */
export type Grants = "always" | "without result" | "never";

/**
 * Lets a script of the mutex also read the record.
 *
 * KEYS and ARGV: those of the script, then the record, and one of {@link Grants}.
 * Reply: that of the script, after `<ttl ms> <record>` and a line feed if there is a record.
 */
export const withRecord: (lua: string) => string = /* @__PURE__ */ memoize(
  (lua) => `${READ_RECORD}local grants = table.remove(ARGV)
local function run()
${lua}
end
if not record then return grants == 'never' and 0 or run() end
local ttl = redis.call('PTTL', recordKey)
local tailEnd = record:find(' ', space + 1, true)
local hasResult = tailEnd < #record and ttl > tonumber(record:sub(space + 1, tailEnd - 1))
local isDenied = grants == 'never' or grants == 'without result' and hasResult
local reply = isDenied and 0 or run()
return type(reply) == 'table' and reply or string.format('%.0f ', ttl) .. record .. '\\n' .. reply`,
);

/**
 * Releases the lock, and stores a record unless a later holder has been here.
 *
 * KEYS: lock, fence, record. ARGV: value, ms, fencing token, record, its ttl ms, channels. Reply: `stored`, or 0.
 */
export const STORE: string = /* @__PURE__ */ READ_RECORD.concat(
  `local fence = tonumber(redis.call('GET', table.remove(KEYS)) or 0)
local token, new, ttl = tonumber(table.remove(ARGV, 3)), table.remove(ARGV, 3), table.remove(ARGV, 3)
`,
  RELEASE_KEYS,
  `if record == new then return 'stored' end
if fence > token or record and tonumber(record:sub(1, space - 1)) > token then return 0 end
redis.call('SET', recordKey, new, 'PX', ttl)
return 'stored'`,
);
