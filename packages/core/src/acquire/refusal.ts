import {
  isClientRefused,
  isCrossSlot,
  isForbidden,
  isGuardImpossible,
  markOwnError,
} from "../base/error-kinds.ts";
import {
  isRedlockError,
  QuorumUnreachableError,
  type RedlockError,
  ResourceHeldError,
} from "../base/errors.ts";
import type { RedlockEvents } from "../base/events.ts";
import type { Settings } from "../base/settings.ts";
import { quorumSize } from "../base/tally.ts";
import { refusedClientError, unsupportedError } from "../nodes/run-script.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { type FailedAttempt, findBlockingVote } from "./failed-attempt.ts";

/** The cause of the error of a call that only its own Redlock's keys have kept from the lock. */
const UNRELEASED_KEY = Object.assign(
  new Error("the key of an earlier lease or attempt could not be released yet"),
  { isOwnKey: true },
);

/** Whether that is the cause of an error, which may come from another copy of the package. */
export const isRefusedByOwnKey = ({ cause }: Error): boolean => Object(cause).isOwnKey === true;

/** The error of a call that ends with this attempt. */
export function createRefusal(
  failure: FailedAttempt,
  resources: readonly string[],
  weight?: number,
): RedlockError {
  const { votes, isAnswered, expired, rival, rivalStays, holder, isLostLease } = failure;
  const { nodes } = failure.undo;
  if (expired)
    return new QuorumUnreachableError(resources, votes, nodes, {
      cause: expired,
      reason: "busy_process",
    });
  if (!isAnswered) return new QuorumUnreachableError(resources, votes, nodes);
  // A ResourceHeldError would make `tryUsing` skip its work in silence.
  if (failure.isOwnKey)
    return new QuorumUnreachableError(resources, votes, nodes, {
      cause: UNRELEASED_KEY,
      reason: "outage",
    });
  const silentNodes = nodes - votes.filter((vote) => vote.outcome !== "failed").length;
  const rivalMayHold = rivalStays && rival.nodes + silentNodes >= quorumSize(nodes);
  const named = rivalMayHold ? rival : holder;
  const resource = failure.takenResource;
  return new ResourceHeldError(resources, votes, { ...named, isLostLease, weight, resource });
}

/** The error of a call whose time has ended in the queue, behind an attempt that waits in a stall. */
export function createStallRefusal(nodes: number, resources: readonly string[]): RedlockError {
  const cause = new Error("too few nodes have answered an earlier call of this process in time");
  return new QuorumUnreachableError(resources, [], nodes, { cause, reason: "outage" });
}

/** Throws if the nodes can never grant what was asked for, so that waiting would not help. */
export function throwIfUnsupported(
  primitive: Primitive,
  settings: Settings,
  failure: FailedAttempt,
): void {
  const refusal = findBlockingVote(failure, ({ cause }) => isClientRefused(cause));
  if (refusal) throw refusedClientError(refusal);
  if (findBlockingVote(failure, ({ cause }) => isGuardImpossible(cause))) {
    // The mark also tells a call with `outageWaitMs` not to try again.
    const cause = markOwnError(new Error("waiting would not help"), "guard impossible");
    const { votes, undo } = failure;
    throw new QuorumUnreachableError(primitive.resources, votes, undo.nodes, { cause });
  }
  // Every node supports a plain lock, so an ACL that forbids one is an outage like any other.
  const feature = primitive.label ?? (settings.fencing ? "fencing" : undefined);
  const vote = findBlockingVote(
    failure,
    ({ cause }) => isCrossSlot(cause) || (feature !== undefined && isForbidden(cause)),
  );
  if (!vote) return;
  if (!feature || primitive.resources.length > 1) throw createRefusal(failure, primitive.resources);
  throw unsupportedError(feature, vote);
}

/** What the event `refused` says about the error of a call. */
export function describeRefusal(
  error: unknown,
  { signal }: Settings,
): Pick<RedlockEvents["refused"], "code" | "owner" | "reason"> {
  // The reason of an abort can be anything, also an error of another lease.
  if (error === signal?.reason) return { code: "ABORTED", owner: undefined };
  if (isRedlockError(error, "QUORUM_UNREACHABLE"))
    return { code: error.code, owner: undefined, reason: error.reason };
  const { code, owner } = error as Partial<ResourceHeldError>;
  // An error without a code is the TypeError for a refused client, or for a feature that the nodes do not allow.
  return code ? { code, owner } : { code: "QUORUM_UNREACHABLE", owner, reason: "configuration" };
}
