import type { NodeReply } from "../../redis/memory-node.ts";
import type { MessageKind } from "../faults/fault.ts";
import { isMarker } from "../nodes/restart-guard.ts";
import type { Scripts, Upkeep } from "./scripts.ts";

/** A command on its way to a node. */
export interface Message {
  readonly kind: MessageKind;
  /**
   * What it does for the keys of a lease. Unlike `kind`, this tells a repair from an acquisition, and knows readers.
   */
  readonly upkeep: Upkeep | undefined;
  /** Whether a heartbeat has sent it, to extend several leases. */
  readonly isBeat: boolean;
  /** Whether the core asks the adapter if the server was replaced. */
  readonly readsServer: boolean;
  /** Whether an adapter would refuse it for a while after a restart. */
  readonly asksForNewLock: boolean;
  readonly command: readonly string[];
  /** The keys of the locks. */
  readonly keys: readonly string[];
  /** With fencing: the keys of the fences in the same order, and the proposal or token. */
  readonly fences: readonly string[];
  readonly fence: number | undefined;
  /** The token of the attempt to which the command belongs. */
  readonly token: string;
  /** If it belongs to a `restore`: the token of the handle, which `token` replaces. */
  readonly formerToken: string | undefined;
  /** Whether it is the release of a `restore` that has failed, which puts `formerToken` back in place of `token`. */
  readonly swapsBack: boolean;
  /** The process that has sent it. */
  readonly from: string;
  readonly sentAtMs: number;
  /** Whether it repeats a command whose script the node did not know. */
  readonly isResent: boolean;
  /** Whether it is a duplicate, whose answer nobody expects. */
  readonly unasked: boolean;
  /** Whether later commands are executed after it. */
  readonly ordered: boolean;
  /** Called when the node has executed the command. */
  executed(reply: NodeReply): void;
  /** Called if the node refuses the connection. */
  refused(error: Error): void;
}

/** What a command says by itself. */
type ParsedCommand = Pick<Message, "keys" | "fences" | "fence" | "token" | "formerToken">;

/** What a command is for. */
export type Purpose = ParsedCommand & Pick<Message, "kind" | "swapsBack" | "isBeat">;

const NO_LOCK = { keys: [], fences: [], fence: undefined, token: "", formerToken: undefined };

/** Reads the commands of one connection. */
export class CommandReader {
  readonly #scripts: Scripts;
  /** For each token of a `restore`, that of its handle. */
  readonly #formerTokens = new Map<string, string>();

  constructor(scripts: Scripts) {
    this.#scripts = scripts;
  }

  read(command: readonly string[]): Purpose {
    if (isBeat(command, this.#scripts)) {
      const keys = command.slice(3, 3 + Number(command[2]));
      return { ...NO_LOCK, kind: "extend", keys, swapsBack: false, isBeat: true };
    }
    const parsed = parseCommand(command, this.#scripts);
    const { token, formerToken } = parsed;
    // A `restore` is undone by its own script, with the two tokens exchanged.
    if (formerToken !== undefined && this.#formerTokens.get(formerToken) === token)
      return {
        ...parsed,
        kind: "release",
        token: formerToken,
        formerToken: token,
        swapsBack: true,
        isBeat: false,
      };
    if (formerToken !== undefined) this.#formerTokens.set(token, formerToken);
    const kind = this.#scripts.kinds.get(command[1] as string) ?? "other";
    return { ...parsed, kind, swapsBack: false, isBeat: false };
  }
}

/** Only a beat has a TTL and then a value for each key. The other scripts of locks begin with their value. */
function isBeat(command: readonly string[], { kinds }: Scripts): boolean {
  if (command[0] !== "EVAL" || kinds.has(command[1] as string)) return false;
  const count = Number(command[2]);
  const [ttl = "", ...values] = command.slice(3 + count);
  return count > 0 && values.length === count && /^\d+$/.test(ttl);
}

/** Reads the keys and the tokens of a command. */
function parseCommand(command: readonly string[], { examining }: Scripts): ParsedCommand {
  if (!command[0]?.startsWith("EVAL")) {
    const keys = command.slice(1, 2).filter((key) => !isMarker(key));
    return { ...NO_LOCK, keys };
  }
  const script = command[1] as string;
  if (examining.has(script)) return NO_LOCK;
  const count = Number(command[2]);
  const [value = "", , ...rest] = command.slice(3 + count);
  const fence = findOption(rest, "fence");
  const lines = Number(findOption(rest, "lines") ?? 0);
  const markers = findOption(rest, "guard") ? 1 : 0;
  // With fencing, half of these keys are fences.
  const own = count - lines - markers;
  const locks = fence ? own / 2 : own;
  const former = findOption(rest, "former");
  return {
    keys: command.slice(3, 3 + locks),
    fences: command.slice(3 + locks, 3 + own),
    fence: fence ? Number(fence) : undefined,
    token: withoutOwner(value),
    formerToken: former && withoutOwner(former),
  };
}

export const withoutOwner = (value: string): string => value.split(":", 1)[0] as string;

/** The options of a script follow its value and its TTL, as pairs of a name and a value. */
function findOption(options: readonly string[], name: string): string | undefined {
  for (let at = 0; at < options.length; at += 2) if (options[at] === name) return options[at + 1];
  return undefined;
}

/** Returns the TTL in a command, in milliseconds. It follows the keys and the value. */
export const commandTtlMs = ({ command }: Message): number =>
  Number(command[4 + Number(command[2])]);

/** Returns whether a node abstains. The sender then asks it for how long. */
export const isAbstention = (reply: NodeReply): boolean =>
  reply instanceof Error && reply.message.startsWith("UNGUARDED");

/** Returns whether a node has executed a release: it has deleted the keys, or keeps them for their remaining time. */
export const isReleased = (reply: NodeReply): boolean => reply === 1;

/** Returns whether a node has granted the lock, with or without storing a proposal. */
export const isGrant = (reply: NodeReply): boolean =>
  reply === 1 || hadKeys(reply) || (typeof reply === "string" && reply.startsWith("fence "));

/** Returns whether a node has given the keys of a handle the token of a `restore`, or had done so before. */
export function hasSwapped({ token, formerToken, swapsBack }: Message, reply: NodeReply): boolean {
  if (formerToken === undefined || swapsBack) return false;
  return /^(?:again )?held \S+ ([^:]*)/.exec(String(reply))?.[1] === token;
}

/** Whether a node that was asked to set the keys had them already. */
export const hadKeys = (reply: NodeReply): boolean =>
  typeof reply === "string" && reply.startsWith("again");
