import { isDeepStrictEqual } from "node:util";
import { type MemoryNode, memoryNode, type NodeReply, type VirtualClock } from "@redlatch/testing";
import { catchReply, type RunScript, sha1 } from "./lua-54.ts";

/** What a script has replied and left behind. */
interface Outcome {
  readonly reply: unknown;
  readonly keys: ReturnType<MemoryNode["dump"]>;
}

interface Difference {
  readonly args: readonly string[];
  readonly lua51: Outcome;
  readonly lua54: Outcome;
}

/** A server that runs scripts in Lua 5.4, and compares each run with that of Redis' Lua 5.1 on the same keys. */
export class Lua54Node {
  readonly name: string;
  readonly differences: Difference[] = [];
  readonly #memory: MemoryNode;
  readonly #reference: MemoryNode;
  readonly #runScript: RunScript;
  readonly #scripts = new Map<string, string>();

  constructor(name: string, clock: VirtualClock, runScript: RunScript) {
    this.name = name;
    this.#memory = memoryNode({ name, clock });
    // Lua 5.4 does not refuse undeclared keys, so the two differ if a script uses one.
    this.#reference = memoryNode({ name, clock, declaredKeysOnly: true });
    this.#runScript = runScript;
  }

  async send(command: readonly string[]): Promise<NodeReply> {
    const [name, first = "", ...args] = command;
    if (name !== "EVAL" && name !== "EVALSHA") return this.#memory.execute(command);
    const script = name === "EVAL" ? first : this.#scripts.get(first);
    if (script === undefined) throw new Error("NOSCRIPT No matching script");
    this.#scripts.set(sha1(script), script);
    const reply = this.#runInBoth(script, args);
    if (reply instanceof Error) throw reply;
    return reply;
  }

  subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    return this.#memory.subscribe(channel, listener);
  }

  #runInBoth(script: string, args: readonly string[]): NodeReply {
    const [keyCount, ...rest] = args;
    const keys = rest.splice(0, Number(keyCount));
    this.#reference.restoreSnapshot(this.#memory.snapshot());
    const expected = catchReply(() => this.#reference.execute(["EVAL", script, ...args]));
    const reply = catchReply(() =>
      this.#runScript(script, keys, rest, (command) => this.#memory.execute(command)),
    );
    const lua51 = { reply: normalize(expected), keys: this.#reference.dump() };
    const lua54 = { reply: normalize(reply), keys: this.#memory.dump() };
    if (!isDeepStrictEqual(lua51, lua54)) this.differences.push({ args, lua51, lua54 });
    return reply;
  }
}

/** Removes what clients ignore: the fraction of a holder's remaining time, and the `ERR` before an error. */
function normalize(reply: NodeReply): unknown {
  if (reply instanceof Error) return { error: reply.message.replace(/^(ERR )+/, "") };
  return typeof reply === "string" ? reply.replace(/(held -?\d+)\.0 /, "$1 ") : reply;
}
