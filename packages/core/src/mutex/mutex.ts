import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import { type GrantedVote, parseVote, type Vote } from "../base/vote.ts";
import {
  MUTEX_ACQUIRE,
  MUTEX_CHECK,
  MUTEX_EXTEND,
  MUTEX_READ,
  MUTEX_RELEASE,
  MUTEX_REPAIR,
  MUTEX_RESTORE,
} from "../lua/scripts.generated.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import { buildWithFences, buildWithProposal } from "../quorum/fencing-token.ts";
import type { Contents, Primitive } from "../quorum/primitive.ts";

/** A lock with one holder, on one or several resources. Each has a key that contains the holder's value. */
export class MutexPrimitive implements Primitive {
  readonly resources: readonly string[];
  readonly key: string;
  readonly channels: readonly string[];
  readonly queues: readonly string[];
  readonly lines: readonly string[];
  readonly capacity = 1;
  readonly #keys: readonly string[];

  constructor(resources: readonly string[], { keyPrefix }: Settings) {
    const keys = resources.map((resource) => keyPrefix + resource);
    this.resources = resources;
    this.key = keys[0] as string;
    this.#keys = this.channels = this.queues = this.lines = keys;
  }

  get isPlain(): boolean {
    return this.#keys.length === 1;
  }

  acquire(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    return buildWithProposal(MUTEX_ACQUIRE, this.#keys, node, contents, ms);
  }

  repair(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    return buildWithFences(MUTEX_REPAIR, this.#keys, node, contents, ms);
  }

  extend(node: RedisNode, contents: Contents, ms: number): ScriptCommand {
    return buildWithFences(MUTEX_EXTEND, this.#keys, node, contents, ms);
  }

  release(_: RedisNode, { value }: Contents, ms: number): ScriptCommand {
    return { script: MUTEX_RELEASE, keys: this.#keys, args: [value, String(ms)] };
  }

  read(node: RedisNode, contents: Contents): ScriptCommand {
    return buildWithFences(MUTEX_READ, this.#keys, node, contents, 0);
  }

  check({ value }: Contents): ScriptCommand {
    return { script: MUTEX_CHECK, keys: this.#keys, args: [value] };
  }

  /** Replaces `formerValue` in the keys with the value of `contents`. */
  restore(node: RedisNode, contents: Contents, formerValue: string): ScriptCommand {
    const command = buildWithFences(MUTEX_RESTORE, this.#keys, node, contents, 0);
    const args = [...command.args, "former", formerValue];
    // If it were sent again for its script, it could run after its own undo, and deny the next receiver.
    return {
      ...command,
      args,
      formerValue,
      parse: parseRestoreVote,
      isRepeatable: true,
      sendsText: true,
    };
  }
}

/** Converts a reply of `lua/mutex/restore.lua` to a vote. */
function parseRestoreVote(node: string, text: string, value: string): Vote {
  const reply = text.replace(/^again /, "");
  const vote = parseVote(node, reply, value);
  return reply === text ? vote : { ...(vote as GrantedVote), hadKeys: true };
}
