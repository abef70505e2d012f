import { isRedlockError } from "@redlatch/core";
import { areScriptsForbidden, isForbidden, isSelectRefused } from "@redlatch/core/internal";
import { type Feature, listPermissions } from "../connection/acl.ts";
import type { Connection } from "../connection/connect.ts";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { ExitError } from "../errors/exit-error.ts";

/** What a command asks the servers for. */
export type LockKind = Extract<Feature, "locks" | "fencing" | "readLocks" | "elections">;

const KIND_NAMES: Readonly<Record<LockKind, string>> = {
  locks: "locks",
  fencing: "locks with fencing tokens",
  readLocks: "read locks",
  elections: "elections",
};

/**
 * If an error of the core says that the servers deny a lock for lack of permissions, returns one that names these.
 * Returns any other error unchanged.
 */
export function explainDenial(error: unknown, kind: LockKind, connection: Connection): unknown {
  const denial = findDenial(error, connection.nodes.length);
  if (!denial) return error;
  if (isSelectRefused(denial.cause)) return explainDatabase(denial);
  // No kind of lock works without scripts, and the reason already says what to allow.
  if (areScriptsForbidden(denial.cause))
    return new ExitError(denial.exitCode, `the servers deny scripts: ${withoutFeature(denial)}`);
  const { settings } = connection;
  const permissions = listPermissions(kind, settings);
  const guard = settings.restartGuard
    ? `, and ${listPermissions("restartGuard", settings)} for the restart guard`
    : "";
  const sentences = [
    `the servers deny ${KIND_NAMES[kind]} (${denial.reason})`,
    `With an ACL, the user ${kind === "locks" ? "needs" : "also needs"} ${permissions}${guard}`,
  ];
  if (kind === "fencing") sentences.push("To run without a fencing token, add --no-fencing");
  return new ExitError(denial.exitCode, sentences.join(". "));
}

/** The core blames the feature that it has asked for, even if no lock at all is possible. */
const withoutFeature = ({ reason }: Denial): string =>
  reason.replace(/^.+? is not supported on /, "");

function explainDatabase(denial: Denial): ExitError {
  const fact = `the servers deny the database (${withoutFeature(denial)})`;
  // Without a database in the address, only the server's own words say what is wrong.
  const advice = denial.cause.cause
    ? ""
    : ". Name the database of your application in the address, and allow it in the user's ACL";
  return new ExitError(EXIT_CODES.noQuorum, fact + advice);
}

interface Denial {
  /** One of the servers, and what it has answered. */
  readonly reason: string;
  readonly cause: Error;
  readonly exitCode: number;
}

function findDenial(error: unknown, servers: number): Denial | undefined {
  // The core throws this for a feature that too many servers deny.
  if (error instanceof TypeError && error.cause instanceof Error && isForbidden(error.cause))
    return { reason: error.message, cause: error.cause, exitCode: 1 };
  if (!isRedlockError(error, "QUORUM_UNREACHABLE")) return undefined;
  const denials = error.votes.flatMap((vote) =>
    vote.outcome === "failed" && isForbidden(vote.cause)
      ? {
          reason: `${vote.node}: ${vote.cause.message}`,
          cause: vote.cause,
          exitCode: EXIT_CODES.noQuorum,
        }
      : [],
  );
  // Otherwise the other servers could have granted the lock, and the error says why they have not.
  const preventsMajority = denials.length >= servers / 2;
  return preventsMajority ? denials[0] : undefined;
}
