import type { Mutation } from "../mutation.ts";

/** Rules that allow only one leader. */
export const ELECTING: readonly Mutation[] = [
  {
    // A leader stops at the renewal deadline, so that its work has ended when its lease does.
    name: "the renewal deadline of a leader",
    world: "elections",
    violates: ["office"],
    where: "QuorumLeaderTerm.#check",
    anchor: "if ($leftMs > 0) return $leftMs;",
    replacement: "return Infinity;",
  },
  {
    // A leader that resigns lets others lead only after its work has ended.
    name: "leading until the work has ended",
    world: "elections",
    violates: ["office"],
    where: "QuorumLeaderTerm.abort",
    anchor: "this.#$leaseState.notice.abort(reason);",
    replacement: "this.#$leaseState.notice.abort(reason); this.leave();",
  },
  {
    // If a leader's lease has ended by its clock, its keys are released only after its work has ended.
    name: "leading on although the lease seems lost",
    world: "elections",
    violates: ["office"],
    where: "BaseLease.handleLostKeys",
    anchor: "if ($keepsKeys)",
    replacement: "if (false)",
  },
  {
    // A leader's term is its fencing token, which is larger than those of all earlier leaders.
    name: "terms that grow",
    world: "elections",
    violates: ["term"],
    where: "QuorumLeaderTerm.constructor",
    anchor: "this.term = $lockKeys.fence as number;",
    replacement: "this.term = 1;",
  },
];
