import type { Mutation } from "../mutation.ts";

/** Rules that remove a client's own keys, and keep those of others. */
export const CLEARING_UP: readonly Mutation[] = [
  {
    // A failed attempt is released on all nodes.
    name: "undo on failure",
    violates: ["leftover"],
    where: "attempt",
    anchor: "$claim.undo(",
    replacement: "$claim.takeOver(",
  },
  {
    // An attempt that the caller aborts is released on all nodes.
    name: "undo on abort",
    violates: ["leftover"],
    where: "withdraw",
    anchor: "$claim.release({ isUndo: true, publishes: $settings.wakeUp });",
    replacement: "",
  },
  {
    // A restore that fails leaves no keys with its new token.
    name: "the undo of a failed restore",
    violates: ["leftover"],
    where: "attemptRestore",
    anchor: 'if ($claim.phase === "attempting") $noteUndo(',
    replacement: "if (false) $noteUndo(",
  },
  {
    // The undo of a restore does not delete the keys, so that the handle can be restored again.
    name: "the swap back after a failed restore",
    violates: ["handle"],
    where: "attemptRestore",
    anchor: "$claim.undo($round, { wrap })",
    replacement: "$claim.undo($round)",
  },
  {
    // Receivers that split the vote have not lost the lease, so they give the handle its keys back.
    name: "the contest of restores",
    violates: ["handle"],
    where: "decideRestore",
    anchor: '$isComplete($tally) && "contested"',
    replacement: '"gone"',
  },
  {
    // After a restore, the keys with the handle's token are released on the nodes that have not swapped it.
    name: "the release of a handle's former keys",
    violates: ["leftover"],
    where: "releaseFormerKeys",
    anchor: "$formerKeys.release({ isUndo: true });",
    replacement: "",
  },
  {
    // Undo and release are also sent to nodes that have failed or not answered.
    name: "undo on nodes that did not grant",
    violates: ["leftover"],
    where: "KeyStates.mayExist",
    anchor: "!this.$isSettled(index) ||",
    replacement: "",
  },
  {
    // Each attempt has a new token.
    name: "a fresh token per attempt",
    violates: ["backing", "exclusion"],
    where: "attempt",
    anchor: "const token = $settings.random.token();",
    replacement: "const token = call.previous?.token ?? $settings.random.token();",
  },
  {
    // The next attempt's command to a node waits for that node's undo.
    name: "the next attempt behind the undo",
    violates: ["queue"],
    where: "sendAfter",
    anchor: "await $undone[index]",
    replacement: "undefined",
  },
  {
    // If a node grants after the attempt has ended, the lock is released there again.
    name: "the release after a late grant",
    violates: ["leftover"],
    where: "KeyRelease.onLateAnswer",
    anchor: "$hasSetKeys && this.#$mayHaveOvertaken(index)",
    replacement: "false",
  },
  {
    // If a script was sent a second time with its text, a late grant is released again even on an ordered node.
    name: "the release after a late grant of a repeated script",
    violates: ["leftover"],
    where: "KeyStates.isInOrder",
    anchor: "&& !this.#$at(index).$isResent",
    replacement: "",
  },
  {
    // A late grant needs no second release only if the node executes commands in the order in which they were sent.
    name: "a second release on nodes that do not keep the order",
    violates: ["leftover"],
    where: "KeyStates.isInOrder",
    anchor: "?.ordered === true",
    replacement: "",
  },
  {
    // If no answer comes, the release is repeated until the keys have expired.
    name: "releasing again after an unknown outcome",
    violates: ["leftover"],
    where: "KeyRelease.#repeatIfNeeded",
    anchor: "if (!this.#$delays[index])",
    replacement: "if (false)",
  },
  {
    // The release is also repeated until the TTL of the last extension has passed.
    name: "releasing again for as long as extended keys live",
    violates: ["leftover"],
    where: "KeyStates.noteTtl",
    anchor: "this.#$untilMs = Math.max(",
    replacement: "this.#$untilMs ||= Math.max(",
  },
  {
    // A suspected node needs a release if it was sent a command that sets keys.
    name: "the undo on suspected nodes that were asked",
    violates: ["leftover"],
    where: "KeyRelease.#sendNow",
    anchor: "if (!this.#$needsCommand(index))",
    replacement: "if (nodeGroup.health[index]?.isSuspected || !this.#$needsCommand(index))",
  },
  {
    // A release deletes a key only if it contains the lease's token.
    name: "the compare in compare-and-delete",
    violates: ["backing", "exclusion"],
    where: "lua/include/release-keys.lua",
    anchor: "if redis.call('GET', key) == value then",
    replacement: "if redis.call('GET', key) then",
  },
  {
    // A release waits for an extension of the same lease that is in flight on that node.
    name: "the release behind an extension in flight",
    violates: ["leftover"],
    where: "KeyRelease.#sendWhenSafe",
    anchor: "$keyStates.$extended(index).then($send);",
    replacement: "$send();",
  },
  {
    // If a lease is released before minHoldMs, its keys stay for the rest of that time.
    name: "minHoldMs",
    violates: ["terms"],
    where: "remainingMinHoldMs",
    anchor: "minHoldMs - $surelyElapsedMs($heldSince, $now)",
    replacement: "0",
  },
  {
    // A lost or expired lease is released on all nodes, also on those where its keys were repaired.
    name: "the release of a lost lease",
    violates: ["leftover"],
    where: "BaseLease.handleLostKeys",
    anchor: "if ($keepsKeys)",
    replacement: "if (true)",
  },
  {
    // A release is no longer repeated when the keys have expired.
    name: "an end of repeated releases",
    violates: ["leftover"],
    where: "KeyRelease.#repeat",
    anchor: "= $leftMs <= 0 && ",
    replacement: "= $leftMs === -Infinity && ",
  },
  {
    // close() ends releases that are waiting to be repeated.
    name: "an end of background work at close",
    violates: ["bound"],
    where: "Background.close",
    anchor: "for (const $end of this.#$sleeping) $end();",
    replacement: "",
  },
];
