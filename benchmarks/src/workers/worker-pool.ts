import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { NO_ANSWER, within } from "../measure/limit.ts";
import type { AnswerMessage, Answers, Order, OrderMessage } from "./messages.ts";

/** Longer than any order takes. It only ends a run whose worker hangs. */
const LIMIT_MS = 60_000;
const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));
/**
 * Without these options V8 discards the compiled code of a subject while others have their turns: it takes a process
 * that waits for some seconds to be idle, and frees what it can. Each trial would then measure the compiler.
 */
const KEEP_CODE = ["--no-flush-bytecode", "--no-memory-reducer"];

/** A worker process. */
export interface Worker {
  /** Rejects with the error of the worker's library, or if the worker hangs. */
  ask<Kind extends Order["kind"]>(
    order: Extract<Order, { readonly kind: Kind }>,
  ): Promise<Answers[Kind]>;
}

export interface Crew extends AsyncDisposable {
  readonly workers: readonly Worker[];
  /** Returns the worker for an item of a list. Items share a worker only if there are more items than workers. */
  workerFor(index: number): Worker;
}

/** Starts worker processes. They end with this process at the latest. */
export async function startCrew(size: number): Promise<Crew> {
  const children = Array.from({ length: size }, () =>
    fork(WORKER, {
      execArgv: [...KEEP_CODE, "--expose-gc"],
      env: { ...process.env, NODE_OPTIONS: "" },
    }),
  );
  const end = async (): Promise<void> => {
    await Promise.all(children.map(waitForExit));
  };
  // The first message of each worker reports that it has loaded.
  const ready = Promise.all(children.map((child) => once(child, "message")));
  if ((await within(LIMIT_MS, ready)) === NO_ANSWER) {
    await end();
    throw new Error(`${size} workers did not start within ${LIMIT_MS} ms`);
  }
  const workers = children.map(createWorker);
  return {
    workers,
    workerFor: (index) => workers[index % size] as Worker,
    [Symbol.asyncDispose]: end,
  };
}

async function waitForExit(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, "exit");
  child.kill("SIGKILL");
  await exit;
}

function createWorker(child: ChildProcess): Worker {
  let orders = 0;
  const waiting = new Map<number, (message: AnswerMessage) => void>();
  child.on("message", (message: AnswerMessage) => {
    waiting.get(message.id)?.(message);
    waiting.delete(message.id);
  });
  return {
    async ask(order) {
      const id = orders++;
      const answered = new Promise<AnswerMessage>((resolve) => waiting.set(id, resolve));
      child.send({ id, order } satisfies OrderMessage);
      const message = await within(LIMIT_MS, answered);
      if (message === NO_ANSWER)
        throw new Error(`no answer to ${order.kind} within ${LIMIT_MS} ms`);
      if (message.error !== undefined) throw new Error(message.error);
      return message.answer as never;
    },
  };
}
