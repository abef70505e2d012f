import type { Command, RedisNode } from "@redlatch/core";
import { decodeText } from "../redis/bytes.ts";

/** The longest time that a working node may take, in milliseconds. A promise that is still pending then is a fault. */
export const PATIENCE_MS = 10_000;

/** Creates a signal that never aborts. Like the core, it creates a new one for each command. */
export const unaborted = (): AbortSignal => new AbortController().signal;

/** Sends a command like the core, and returns the driver's reply unchanged. */
export async function rawReply(node: RedisNode, command: Command, key: string): Promise<unknown> {
  const what = `${node.name}: ${shown(command)}`;
  const reply: unknown = node.send([...command], { key, signal: unaborted() });
  if (typeof (reply as Promise<unknown> | undefined)?.then !== "function") {
    throw new Error(`${what} gave ${shown(reply)}, which is no promise`);
  }
  return within(reply as Promise<unknown>, PATIENCE_MS, what);
}

/** Sends a command and reads its reply like the core. */
export async function sendAndRead(
  node: RedisNode,
  command: Command,
  key: string = command[1] ?? "",
): Promise<string> {
  return expectText(await rawReply(node, command, key), `${node.name}: ${shown(command)}`);
}

/** Runs a script with one key. */
export const evaluated = (
  node: RedisNode,
  lua: string,
  key: string,
  ...args: string[]
): Promise<string> => sendAndRead(node, ["EVAL", lua, "1", key, ...args], key);

/** Sends a command that has to be refused, and returns the error's message. */
export async function expectRefusal(
  node: RedisNode,
  command: Command,
  key: string = command[1] ?? "",
): Promise<string> {
  let promise: Promise<unknown>;
  try {
    promise = node.send([...command], { key, signal: unaborted() });
  } catch (error) {
    throw new Error(
      `${node.name}: ${shown(command)} was thrown synchronously (${error}): reject instead`,
    );
  }
  const refusal = promise.then(
    (reply) => {
      throw new Error(`${node.name}: ${shown(command)} resolved with ${shown(reply)}: reject it`);
    },
    (error: unknown) => String(error),
  );
  return within(refusal, PATIENCE_MS, `${node.name}: ${shown(command)}`);
}

/** Rejects if the promise has not settled in time. */
export function within<Value>(promise: Promise<Value>, ms: number, what: string): Promise<Value> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${what} did not settle within ${ms} ms`)), ms);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

export const pause = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

/** Converts a reply to text. Accepts the forms that the core accepts: text, bytes and whole numbers. */
export function expectText(reply: unknown, what: string): string {
  if (typeof reply === "string") return reply;
  if (typeof reply === "bigint" || Number.isSafeInteger(reply)) return String(reply);
  // In Jest, `instanceof` does not recognise the buffers of Node.js.
  if (Object.prototype.toString.call(reply) === "[object Uint8Array]")
    return decodeText(reply as Uint8Array);
  throw new Error(`${what} gave ${shown(reply)}: neither text nor bytes nor a whole number`);
}

/** Formats any value for an error message, and shortens it. */
export function shown(value: unknown): string {
  let text: string | undefined;
  try {
    text = typeof value === "bigint" ? `${value}n` : JSON.stringify(value);
  } catch {
    // A value with a cycle or a bigint cannot be converted to JSON. The text below shows less.
  }
  text ??= String(value);
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}
