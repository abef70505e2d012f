import type { Command, RedisNode, SendOptions } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { findScriptKind } from "../../../../../packages/core/test/scripts.ts";

/** Stands between the core and a node: decides when and whether the real command is sent. */
export type Between = (
  send: () => Promise<unknown>,
  command: Command,
  options: SendOptions,
) => unknown;

/** A node whose every command goes through `between`, which may reorder and repeat them. */
export function wrapped(node: RedisNode, between: Between): RedisNode {
  return {
    ...node,
    ordered: false,
    send: async (command, options) => between(() => node.send(command, options), command, options),
  };
}

/** Whether the command sets or extends keys. */
const setsKeys = (command: Command): boolean =>
  ["acquire", "extend"].includes(findScriptKind(command) ?? "");

export interface HoldingNode {
  readonly node: RedisNode;
  /**
   * From now on commands that set keys stay here, while all others pass: a transport that reorders.
   *
   * @param letPass - How many of them still pass before.
   * @param count - How many are kept back; all where left out.
   */
  hold(letPass?: number, count?: number): void;
  /** How many commands are kept back. */
  readonly held: number;
  /**
   * Sends what was kept back and resolves when the server has executed it.
   *
   * @param fate - What becomes of the answers: delivered, turned into an error, or never given.
   */
  letGo(fate: "answered" | "rejected" | "unanswered"): Promise<void>;
}

/** Makes a node that can keep key-setting commands back and let everything else overtake them. */
export function holdingNode(node: RedisNode): HoldingNode {
  const held: ((fate: string) => Promise<void>)[] = [];
  let passing = 0;
  let turnOrders = 0;
  const between: Between = (send, command, options) => {
    if (turnOrders === 0 || !setsKeys(command) || passing-- > 0) return send();
    turnOrders--;
    return new Promise((resolve, reject) => {
      held.push(async (fate) => {
        // It stands for a command that has left: nobody can call it off any more.
        const { signal } = new AbortController();
        const reply = await node.send(command, { ...options, signal });
        if (fate === "answered") resolve(reply);
        if (fate === "rejected") reject(new Error("the connection was cut before the reply"));
      });
    });
  };
  return {
    node: wrapped(node, between),
    hold(letPass = 0, count = Number.POSITIVE_INFINITY) {
      passing = letPass;
      turnOrders = count;
    },
    get held() {
      return held.length;
    },
    async letGo(fate) {
      await pollUntil("a command was kept back", () => held.length > 0);
      turnOrders = 0;
      await Promise.all(held.splice(0).map((release) => release(fate)));
    },
  };
}

export interface CountingNode {
  readonly node: RedisNode;
  /** How many commands were sent so far. */
  readonly commands: number;
}

/** Makes a node that counts what the core sends. */
export function countingNode(node: RedisNode): CountingNode {
  let commands = 0;
  return {
    node: wrapped(node, (send) => {
      commands++;
      return send();
    }),
    get commands() {
      return commands;
    },
  };
}
