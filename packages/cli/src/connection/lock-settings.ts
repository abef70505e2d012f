import type { RestartGuard } from "@redlatch/core";
import { DEFAULT_KEY_PREFIX } from "@redlatch/core/internal";
import { parseDuration } from "../arguments/duration.ts";
import { unquote } from "../arguments/unquote.ts";
import { UsageError } from "../errors/usage-error.ts";
import type { Environment } from "../terminal/terminal.ts";

/** The settings that all clients of a lock have to share. */
export interface LockSettings {
  readonly keyPrefix: string;
  /** Undefined for the default pause after a restart or failover, and false for none. */
  readonly restartGuard?: RestartGuard | false | undefined;
}

/**
 * Reads the settings from REDLATCH_KEY_PREFIX and REDLATCH_RESTART_GUARD.
 *
 * @throws UsageError for a prefix with quotes, spaces or a comment around it, or a restart guard in another form than
 *   `30s`, `30s,durable` or `off`.
 */
export function readLockSettings(environment: Environment): LockSettings {
  const { REDLATCH_KEY_PREFIX: keyPrefix = DEFAULT_KEY_PREFIX, REDLATCH_RESTART_GUARD: guard } =
    environment;
  if (keyPrefix !== unquote(keyPrefix.replace(/\s#.*/, "")))
    throw new UsageError(
      `REDLATCH_KEY_PREFIX has quotes, spaces, a comment or a line end around it, so it names other locks: got ${JSON.stringify(keyPrefix)}`,
    );
  return {
    keyPrefix,
    restartGuard: guard && unquote(guard) ? parseRestartGuard(guard) : undefined,
  };
}

/** Writes a guard as a value for REDLATCH_RESTART_GUARD. It does not round, because servers compare guards exactly. */
export function formatRestartGuard({ maxTtlMs, durable }: RestartGuard): string {
  const duration = maxTtlMs % 1_000 === 0 ? `${maxTtlMs / 1_000}s` : `${maxTtlMs}ms`;
  return durable ? `${duration},durable` : duration;
}

/** The shortest TTL of the library. */
const SHORTEST_GUARD_MS = 10;

function parseRestartGuard(text: string): RestartGuard | false {
  if (/^(off|false)$/i.test(unquote(text))) return false;
  const [duration = "", ...rest] = text.toLowerCase().split(/[,;]/).map(unquote);
  try {
    const maxTtlMs = parseDuration(duration);
    const isLongEnough = maxTtlMs >= SHORTEST_GUARD_MS;
    if (isLongEnough && rest.length === 0) return { maxTtlMs };
    if (isLongEnough && rest.join() === "durable") return { maxTtlMs, durable: true };
  } catch {
    // The message below is clearer.
  }
  throw new UsageError(
    `REDLATCH_RESTART_GUARD must be off, or like 30s or 30s,durable, got "${text}"`,
  );
}
