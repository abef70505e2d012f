import type { RedlockOptions } from "@redlatch/core";

export type Commands = Record<string, (...args: never[]) => Promise<unknown>>;

/** The argument of a participant's process. */
export interface Setup {
  readonly urls: readonly string[];
  readonly options?: RedlockOptions;
  /** How far its wall clock is ahead. */
  readonly aheadMs?: number;
}

export const setup: Setup = JSON.parse(process.argv[2] as string);

/** Runs the commands that the test sends, until the test's process ends. */
export function serve(commands: Commands): void {
  process.on("message", async ({ id, name, args }: { id: number; name: string; args: never[] }) => {
    const answer = await commands[name]!(...args).then(
      (value) => ({ id, value }),
      (error) => ({ id, error: `${error.code ?? error.name}: ${error.message}` }),
    );
    process.send?.(answer);
  });
  process.on("disconnect", () => process.exit());
}
