import { fork } from "node:child_process";
import type { Commands, Setup } from "./programs/serve.ts";

/** A process that locks with one version of Redlatch. */
export interface Participant<Known extends Commands> {
  /** Has the process do something; rejects with what it threw. */
  ask<Name extends keyof Known>(
    name: Name,
    ...args: Parameters<Known[Name]>
  ): Promise<Awaited<ReturnType<Known[Name]>>>;
  pause(): void;
  resume(): void;
  end(): void;
}

interface Answer {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: string;
}

/** Starts a built program on the servers; it ends with this process at the latest. */
export function startParticipant<Known extends Commands>(
  program: string,
  setup: Setup,
): Participant<Known> {
  const child = fork(program, [JSON.stringify(setup)], {
    env: { ...process.env, NODE_OPTIONS: "" },
    execArgv: [],
  });
  const asked = new Map<number, (answer: Answer) => void>();
  child.on("message", (answer: Answer) => asked.get(answer.id)?.(answer));
  child.on("exit", (code) => {
    for (const [id, onAnswer] of asked)
      onAnswer({ id, error: `the process has ended with code ${code}` });
  });
  let count = 0;
  return {
    ask: (name, ...args) =>
      new Promise((resolve, reject) => {
        const id = count++;
        asked.set(id, ({ value, error }) => {
          asked.delete(id);
          if (error === undefined) resolve(value as never);
          else reject(new Error(error));
        });
        child.send({ id, name, args }, (error) => error && reject(error));
      }),
    pause: () => void child.kill("SIGSTOP"),
    resume: () => void child.kill("SIGCONT"),
    end: () => void child.kill("SIGKILL"),
  };
}
