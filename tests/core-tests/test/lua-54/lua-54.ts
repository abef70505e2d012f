import { createHash } from "node:crypto";
import type { NodeReply } from "@redlatch/testing";
import { LuaFactory } from "wasmoon";

/**
 * What a server gives to a script for an integer reply. Dragonfly and Garnet give integers, and earlier versions of
 * Garnet gave floats.
 */
export type IntegerReplies = "integers" | "floats";

/** Runs a script. `execute` runs its commands. Throws an error reply. */
export type RunScript = (
  script: string,
  keys: readonly string[],
  args: readonly string[],
  execute: (command: string[]) => NodeReply,
) => NodeReply;

/**
 * The environment of a script, with the stricter choice wherever Dragonfly and Garnet differ. As in Garnet, a number
 * becomes an argument by `tostring`, so a float keeps its `.0`, and `error_reply` puts `ERR` before its text. Functions
 * that only one of Lua 5.1 and 5.4 has are missing.
 *
 * Values arrive as Lua expressions and leave as JSON, because wasmoon ends a string at its first null byte.
 */
const ENVIRONMENT = String.raw`
assert(_VERSION == 'Lua 5.4')

local function quote(text)
  local escaped = text:gsub('[%c"\\]', function(letter) return ('\\u%04x'):format(letter:byte()) end)
  return '"' .. escaped .. '"'
end

local function toJson(reply)
  if type(reply) == 'string' then return quote(reply) end
  if type(reply) == 'number' then return ('%d'):format(reply) end
  if type(reply) == 'table' then return '{"error":' .. quote(reply.err) .. '}' end
  return reply and '1' or 'null'
end

local function evaluate(expression) return load('return ' .. expression)() end

local redis = {sha1hex = sha1hex}
function redis.error_reply(text) return {err = 'ERR ' .. text} end
function redis.pcall(...)
  local command = table.pack(...)
  for i = 1, command.n do
    assert(type(command[i]) == 'string' or type(command[i]) == 'number', 'arguments must be strings or numbers')
    command[i] = quote(tostring(command[i]))
  end
  return evaluate(execute('[' .. table.concat(command, ',') .. ']'))
end
function redis.call(...)
  local reply = redis.pcall(...)
  if type(reply) == 'table' and reply.err then error(reply.err, 0) end
  return reply
end

math.type, math.tointeger, table.unpack = nil, nil, nil
local function refuseGlobal(_, name) error('the script uses the global variable ' .. name) end

return function(script, keys, args)
  local globals = {
    KEYS = evaluate(keys), ARGV = evaluate(args), redis = redis, math = math, string = string, table = table,
    error = error, ipairs = ipairs, pairs = pairs, tonumber = tonumber, tostring = tostring, type = type,
  }
  setmetatable(globals, {__index = refuseGlobal, __newindex = refuseGlobal})
  local isDone, reply = pcall(assert(load(script, '@script', 't', globals)))
  return toJson(not isDone and {err = reply} or reply)
end`;

/** Starts a real Lua 5.4. */
export async function startLua54(integerReplies: IntegerReplies): Promise<RunScript> {
  const lua = await new LuaFactory().createEngine();
  let executeCommand: Parameters<RunScript>[3];
  lua.global.set("sha1hex", sha1);
  lua.global.set("execute", (command: string) =>
    toLua(
      catchReply(() => executeCommand(JSON.parse(command))),
      integerReplies,
    ),
  );
  const run: (script: string, keys: string, args: string) => string = lua.doStringSync(ENVIRONMENT);
  return (script, keys, args, execute) => {
    executeCommand = execute;
    const reply = JSON.parse(
      run(script, toLua([...keys], integerReplies), toLua([...args], integerReplies)),
    );
    if (reply?.error !== undefined) throw new Error(reply.error);
    return reply;
  };
}

export const sha1 = (text: string): string => createHash("sha1").update(text).digest("hex");

/** Returns an error reply instead of throwing it. */
export function catchReply(execute: () => NodeReply): NodeReply {
  try {
    return execute();
  } catch (error) {
    return error as Error;
  }
}

function toLua(reply: NodeReply, integerReplies: IntegerReplies): string {
  if (reply === null) return "false";
  if (typeof reply === "number") return integerReplies === "floats" ? `${reply}.0` : `${reply}`;
  if (typeof reply === "string")
    return `"${[...Buffer.from(reply)].map((byte) => `\\${byte}`).join("")}"`;
  if (reply instanceof Error) return `{err = ${toLua(reply.message, integerReplies)}}`;
  return `{${reply.map((item) => toLua(item, integerReplies)).join(",")}}`;
}
