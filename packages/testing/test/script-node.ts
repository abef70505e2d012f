import { expect } from "vitest";
import { MemoryNode, type NodeReply } from "../src/redis/memory-node.ts";

/** The time at which the clock of a `ScriptNode` starts. */
export const START_MS = 1_000;

export type Argument = string | number;

/** A memory node for direct tests of Lua scripts. Its clock moves only with `advance`. */
export class ScriptNode extends MemoryNode {
  /** The channel of each message so far. */
  readonly published: readonly string[];
  readonly #time: { nowMs: number };
  #prelude = "";

  constructor() {
    const time = { nowMs: START_MS };
    const published: string[] = [];
    super("node", { wallMs: () => time.nowMs }, (channel) => void published.push(channel), {
      declaredKeysOnly: true,
    });
    this.#time = time;
    this.published = published;
  }

  /** Returns the reply of a script, or throws its error. */
  run(script: { readonly lua: string }, keys: readonly string[], ...args: Argument[]): NodeReply {
    const lua = this.#prelude + script.lua;
    return this.execute(["EVAL", lua, `${keys.length}`, ...keys, ...args.map(String)]);
  }

  /** Writes a key, which never expires without `ttlMs`. */
  set(key: string, value: string, ttlMs?: number): void {
    const expiry = ttlMs === undefined ? [] : ["PX", `${ttlMs}`];
    this.execute(["SET", key, value, ...expiry]);
  }

  advance(ms: number): void {
    this.#time.nowMs += ms;
  }

  /** Fails if `action` changes a key or its expiry, or publishes a message. */
  expectNoChange(action: () => void): void {
    const readState = () => ({ keys: this.dump(), published: [...this.published] });
    const before = readState();
    action();
    expect(readState()).toEqual(before);
  }

  /** Rejects a command in all later scripts, as an ACL does. Replaces an earlier `forbid` or `intercept`. */
  forbid(command: string): void {
    this.intercept(`if command == '${command}' then return {err = 'NOPERM forbidden'} end`);
  }

  /**
   * Runs Lua code before each command of all later scripts, in place of any earlier such code. It can read `command` and
   * `key`. If it returns a value, the script gets that reply, and the command does not run.
   */
  intercept(lua: string): void {
    // The memory node has no `...`.
    this.#prelude = `
      local function intercept(command, key) ${lua} end
      local function tryCall(a, b, c, d, e, f, extra)
        assert(not extra, 'ScriptNode intercepts commands of at most six words')
        return intercept(a, b) or redis.pcall(unpack({a, b, c, d, e, f}))
      end
      local function call(a, b, c, d, e, f, extra)
        local reply = tryCall(a, b, c, d, e, f, extra)
        if type(reply) == 'table' and reply.err then error(reply) end
        return reply
      end
      local redis = {call = call, pcall = tryCall, error_reply = redis.error_reply, sha1hex = redis.sha1hex}
    `;
  }
}
