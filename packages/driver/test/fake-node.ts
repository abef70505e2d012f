import type { Command, RedisNode } from "@redlatch/core";
import { vi } from "vitest";
import {
  type ConnectContext,
  type OpenConnection,
  type SupervisedNodeOptions,
  supervisedNode,
} from "../src/index.ts";

export const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
export const never = () => new Promise<never>(() => {});

/** Resolves with the reply or the error. */
export const send = (node: RedisNode, command: Command = ["GET", "a"]): Promise<unknown> =>
  node.send(command, { key: "a", signal: new AbortController().signal }).catch((error) => error);

export const createConnection = () => ({
  send: vi.fn(async (_command: Command, _options: object): Promise<unknown> => 1),
  subscribe: vi.fn(async (_channel: string) => {}),
  close: vi.fn(),
});

/** Creates a node whose connections answer each command with 1, and lists its attempts to connect. */
export function createNode(
  finish: (attempt: Attempt) => unknown = ({ connection }) => connection,
  options?: SupervisedNodeOptions,
) {
  const attempts: Attempt[] = [];
  const open = (context: ConnectContext) => {
    const attempt = { ...context, connection: createConnection() };
    attempts.push(attempt);
    return finish(attempt);
  };
  return { node: supervisedNode("cache", open as OpenConnection, options), attempts };
}

export type Attempt = ConnectContext & { readonly connection: ReturnType<typeof createConnection> };

/** Opens a node's first connection, on which every command then fails with `message`. It never calls onClose. */
export async function createFailingNode(message: string, options?: SupervisedNodeOptions) {
  const { node, attempts } = createNode(undefined, options);
  await send(node);
  const { connection } = attempts[0] as Attempt;
  connection.send.mockClear().mockImplementation(() => Promise.reject(new Error(message)));
  const listSent = () => connection.send.mock.calls.map(([[name]]) => name);
  return { node, attempts, connection, listSent };
}
