import type { Call, Database } from "./database.ts";
import type { Outcome } from "./response.ts";

/** A command whose caller waits for the reply. */
export interface PendingCommand extends Call {
  readonly signal: AbortSignal;
  readonly resolve: (reply: unknown) => void;
  readonly reject: (reason: unknown) => void;
}

/** The signal of a request, which aborts when none of its commands is needed any more. */
interface AbortWatch {
  readonly signal: AbortSignal;
  stop(): void;
}

/** Sends commands in one request, and settles each of them. Never rejects. */
export async function sendBatch(
  database: Database,
  collected: readonly PendingCommand[],
): Promise<void> {
  rejectAborted(collected);
  const batch = collected.filter(({ signal }) => !signal.aborted);
  if (batch.length === 0) return;
  const aborts = watchAborts(batch);
  try {
    const outcomes = await database.run(batch, aborts.signal);
    for (const [index, pending] of batch.entries()) settle(pending, outcomes[index] as Outcome);
  } catch (error) {
    for (const { reject } of batch) reject(error);
  } finally {
    aborts.stop();
  }
}

function settle({ resolve, reject }: PendingCommand, outcome: Outcome): void {
  if ("error" in outcome) reject(outcome.error);
  else resolve(outcome.reply);
}

/** Rejects each command when its signal aborts. The request goes on as long as another command needs it. */
function watchAborts(batch: readonly PendingCommand[]): AbortWatch {
  if (batch.length === 1) {
    const { signal } = batch[0] as PendingCommand;
    return { signal, stop() {} };
  }
  const controller = new AbortController();
  // All commands use one listener, so a shared signal gets it only once.
  const onAbort = (): void => {
    rejectAborted(batch);
    if (batch.every(({ signal }) => signal.aborted)) controller.abort();
  };
  for (const { signal } of batch) signal.addEventListener("abort", onAbort);
  return {
    signal: controller.signal,
    stop() {
      for (const { signal } of batch) signal.removeEventListener("abort", onAbort);
    },
  };
}

function rejectAborted(batch: readonly PendingCommand[]): void {
  for (const { signal, reject } of batch) {
    if (signal.aborted) reject(signal.reason);
  }
}
