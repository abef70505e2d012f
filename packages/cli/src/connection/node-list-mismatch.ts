import type { Redlock, RedlockOptions } from "@redlatch/core";
import { type Command, Option } from "commander";
import { unquote } from "../arguments/unquote.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { ExitError } from "../errors/exit-error.ts";
import { UsageError } from "../errors/usage-error.ts";
import { say } from "../terminal/say.ts";
import type { Environment, Terminal } from "../terminal/terminal.ts";

export type MismatchAction = NonNullable<RedlockOptions["onNodeListMismatch"]>;

/**
 * The option of the commands that take locks. The others work with any list of servers. `refuse` exits with 78 without
 * waiting, but if the lock is also taken, `run` may skip the job as usual instead. `warn` prints the mismatch and
 * starts the command anyway, and `ignore` skips the comparison.
 */
export interface MismatchOptions {
  readonly onNodeListMismatch?: MismatchAction;
}

const ACTIONS: readonly MismatchAction[] = ["refuse", "warn", "ignore"];

export const addMismatchOption = (command: Command): Command =>
  command.addOption(
    new Option(
      "--on-node-list-mismatch <action>",
      "what to do if other clients use other servers, and so can hold the same lock (default: REDLATCH_ON_NODE_LIST_MISMATCH, or refuse)",
    ).choices(ACTIONS),
  );

/**
 * Reads `--on-node-list-mismatch`, otherwise REDLATCH_ON_NODE_LIST_MISMATCH.
 *
 * @throws UsageError if the variable names no action.
 */
export function readMismatchAction(
  { onNodeListMismatch }: MismatchOptions,
  environment: Environment,
): MismatchAction {
  if (onNodeListMismatch) return onNodeListMismatch;
  const text = unquote(environment["REDLATCH_ON_NODE_LIST_MISMATCH"] ?? "") || "refuse";
  const action = ACTIONS.find((each) => each === text);
  if (action) return action;
  throw new UsageError(
    `REDLATCH_ON_NODE_LIST_MISMATCH must be refuse, warn or ignore, got ${JSON.stringify(text)}`,
  );
}

/** Prints the first mismatch, which a slow server may reveal only after the lock was granted. */
export function reportMismatch(redlock: Redlock, terminal: Pick<Terminal, "stderr">): void {
  let isReported = false;
  redlock.on("nodeListMismatch", ({ error }) => {
    if (!isReported) say(terminal, error.message);
    isReported = true;
  });
}

/** Follows the line of `reportMismatch`, so it does not repeat the mismatch. */
export const mismatchError = (): ExitError =>
  new ExitError(
    EXIT_CODES.otherServers,
    "the command was not started, because other clients could hold the same lock. To start it anyway, pass --on-node-list-mismatch warn",
  );
