import type { Clock, Command, RedisNode, SendOptions } from "@redlatch/core";
import { type MemoryNode, memoryNode, type WallClock } from "@redlatch/testing";
import {
  EXAMINE,
  findScriptKind,
  SCRIPTS,
  type ScriptKind,
} from "../../../../packages/core/test/scripts.ts";

/** Which script of the core a command runs; `other` for plain commands. */
export type CommandKind = ScriptKind | "other";

/** One command as it arrived. */
export interface Sent {
  readonly node: string;
  readonly kind: CommandKind;
  readonly command: Command;
  readonly options: SendOptions;
  readonly atMs: number;
}

/** What happens to a command instead of being executed and answered at once. */
export type Fault = (sent: Sent, execute: () => Promise<unknown>) => unknown;

/** A memory node that notes what it is sent and misbehaves on demand. */
export interface RecordingNode extends RedisNode {
  readonly memory: MemoryNode;
  readonly sent: Sent[];
  fault: Fault | undefined;
  /** The same for the first commands of a client, which compare lists of nodes. They are not noted in `sent`. */
  listFault: Fault | undefined;
}

export function recordingNode(name: string, clock: Clock, nodeClock: WallClock): RecordingNode {
  const memory = memoryNode({ name, clock: nodeClock, declaredKeysOnly: true });
  // As on a server in use: the usual call is one EVALSHA.
  for (const { lua } of SCRIPTS) memory.execute(["SCRIPT", "LOAD", lua]);
  const node: RecordingNode = {
    name,
    memory,
    sent: [],
    fault: undefined,
    listFault: undefined,
    send(command, options) {
      const sent: Sent = {
        node: name,
        kind: commandKind(command),
        command: [...command],
        options,
        atMs: clock.monotonicMs(),
      };
      const isAboutList = options.key.startsWith("node-list:");
      if (!isAboutList) node.sent.push(sent);
      const fault = isAboutList ? node.listFault : node.fault;
      const execute = (): Promise<unknown> => memory.send(command);
      return (fault ? fault(sent, execute) : execute()) as Promise<unknown>;
    },
  };
  return node;
}

function commandKind([name, script]: Command): CommandKind {
  if (name !== "EVALSHA" && name !== "EVAL") return "other";
  const kind = findScriptKind([name, script ?? ""]);
  if (kind) return kind;
  if (script === EXAMINE.lua) return "other";
  throw new Error(`a script that the core's scripts.ts does not have: ${script}`);
}

/** Limits a fault to some kinds of commands. */
export const only = (kinds: CommandKind | readonly CommandKind[], fault: Fault): Fault => {
  return (sent, execute) => (kinds.includes(sent.kind) ? fault(sent, execute) : execute());
};

/** Limits a fault to the first `count` commands that it would meet. */
export const first = (count: number, fault: Fault): Fault => {
  let left = count;
  return (sent, execute) => (left-- > 0 ? fault(sent, execute) : execute());
};

/** Never executed, never answered. */
export const lost: Fault = () => new Promise(() => {});

/** Executed, never answered. */
export const mute: Fault = (_, execute) => {
  execute().catch(() => {});
  return new Promise(() => {});
};

export const refused: Fault = ({ node }) => Promise.reject(new Error(`ECONNREFUSED ${node}`));

/** The error of a driver that has certainly not sent a command. */
export const notSent = (message = "connect ECONNREFUSED"): Error =>
  Object.assign(new Error(message), { code: "NOT_SENT" });

/** Executed at once, answered after `ms`. */
export const slowReply =
  (clock: Clock, ms: number): Fault =>
  async (_, execute) => {
    const reply = await execute();
    await pause(clock, ms);
    return reply;
  };

/** Executed and answered after `ms`. */
export const late =
  (clock: Clock, ms: number): Fault =>
  async (_, execute) => {
    await pause(clock, ms);
    return execute();
  };

/** Executed after `ms`, never answered. */
export const lateAndMute =
  (clock: Clock, ms: number): Fault =>
  (_, execute) => {
    clock.after(ms, () => void execute().catch(() => {}), true);
    return new Promise(() => {});
  };

/** Answered after `ms` with an error, not executed. */
export const lateRefusal =
  (clock: Clock, ms: number): Fault =>
  async ({ node }) => {
    await pause(clock, ms);
    throw new Error(`ECONNRESET ${node}`);
  };

/** Executed at once, answered when the test calls `read`, as if a busy process had not read its sockets until then. */
export function unread() {
  const answers: (() => void)[] = [];
  const fault: Fault = async (_, execute) => {
    const reply = await execute();
    await new Promise<void>((resolve) => answers.push(resolve));
    return reply;
  };
  const read = (count = Infinity) => answers.splice(0, count).forEach((answer) => void answer());
  return { fault, read };
}

export const pause = (clock: Clock, ms: number): Promise<void> =>
  new Promise((resolve) => void clock.after(ms, resolve, true));
