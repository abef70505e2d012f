import { setTimeout as sleep } from "node:timers/promises";
import type { Command, RedisNode } from "@redlatch/core";
import { askNode } from "../../../../packages/cli/src/connection/ask-node.ts";

const ONE_KEY_COMMANDS = ["EXISTS", "GET", "HSET", "PTTL", "PUBLISH", "SET"];
/** The cases put 128 random bits into each key and channel. */
const OWN_NAME = /conformance:\d+-\d+-\d+-\d+/;
const ANSWER_MS = 5_000;
const DELETES_AT_ONCE = 100;

/** Confines the cases to keys of their own, and records these, because a case that fails may not delete them. */
export class OwnKeys {
  /** The node for the cases. */
  readonly node: RedisNode;
  readonly #service: RedisNode;
  readonly #keys = new Set<string>();
  readonly #replies: Promise<unknown>[] = [];
  #isClosed = false;

  constructor(service: RedisNode) {
    this.#service = service;
    const send: RedisNode["send"] = async (command, options) => {
      if (this.#isClosed) throw new Error("the run has ended");
      for (const key of listOwnKeys(command)) this.#keys.add(key);
      const reply = service.send(command, options);
      this.#replies.push(reply);
      return reply;
    };
    this.node = new Proxy(service, {
      get: (_, name) => (name === "send" ? send : Reflect.get(service, name)),
    });
  }

  /** Refuses further commands, and deletes each key by its name, so that no other key is even read. */
  async remove(): Promise<void> {
    this.#isClosed = true;
    // Over HTTP, a DEL could overtake the command that sets its key.
    await Promise.race([Promise.allSettled(this.#replies), sleep(ANSWER_MS)]);
    const keys = [...this.#keys];
    while (keys.length > 0) {
      const batch = keys.splice(0, DELETES_AT_ONCE);
      await Promise.all(batch.map((key) => this.#delete(key)));
    }
  }

  async #delete(key: string): Promise<void> {
    await askNode(this.#service, ["DEL", key], key, ANSWER_MS).catch((error: Error) => {
      // An ACL that forbids a key has also kept the cases from setting it.
      if (!/NOPERM.*access.*key/.test(error.message)) throw error;
    });
  }
}

/** Throws if the command could affect other clients, so that a new case cannot do that unnoticed. */
function listOwnKeys(command: Command): string[] {
  const keys = listKeys(command);
  const foreign = keys.find((key) => !OWN_NAME.test(key));
  if (foreign !== undefined)
    throw new Error(`not sent, as other clients may use the key ${foreign}`);
  return keys;
}

function listKeys([name, ...args]: Command): string[] {
  if (name === "EVAL" || name === "EVALSHA") {
    const [, count, ...rest] = args;
    return rest.slice(0, Number(count));
  }
  if (name === "DEL") return args;
  if (ONE_KEY_COMMANDS.includes(name)) return args.slice(0, 1);
  throw new Error(`not sent, as ${name} may affect other clients`);
}
