import type { NodeInspection, Redlock } from "@redlatch/core";
import { getRedlockState, type PendingQuarantine } from "@redlatch/core/internal";

/**
 * Keeps every `inspect` on this Redlock from storing the restart guard. Otherwise a guard that differs from the
 * application's would lock the application out.
 */
export function onlyLook(redlock: Redlock): void {
  getRedlockState(redlock).guardAction = "look";
}

/** Whether a Redlock that only looks has found a server whose quarantine is due, but has not begun. */
export const hasPendingQuarantine = (node: NodeInspection & PendingQuarantine): boolean =>
  node.isPending === true;
