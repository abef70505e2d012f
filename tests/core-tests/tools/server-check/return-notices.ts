import type { Command } from "@redlatch/core";
import type { Run } from "./runs.ts";

/** The key of the notice for the simulation's `keyPrefix`, which is empty. */
export const NOTICE_KEY = "returning-holders:line%7Bnotice%7D";

/** The return notices on all runs. Follows the core's `lua/include/return-notice.lua`. */
export class ReturnNotices {
  readonly #byRun = new Map<Run, { readonly ids: Set<string>; readonly expiryMs: number }>();

  /** Whether an acquisition abstains because of a notice. */
  isMetBy(run: Run, command: Command, nowMs: number): boolean {
    return command.includes(NOTICE_KEY) && this.#listIds(run, nowMs).size > 0;
  }

  /** Executes the part of a reading that leaves a notice. Returns whether it has. */
  leave(run: Run, [, , , , knownId, ...args]: Command, nowMs: number): boolean {
    if (knownId === undefined || knownId === run.id) return false;
    this.update(run, args, nowMs);
    return true;
  }

  update(run: Run, [, id = "", ttl]: readonly string[], nowMs: number): void {
    const ids = this.#listIds(run, nowMs);
    const earlierMs = ids.size > 0 ? this.#byRun.get(run)!.expiryMs : nowMs;
    if (Number(ttl) > 0) ids.add(id);
    else ids.delete(id);
    this.#byRun.set(run, { ids, expiryMs: Math.max(earlierMs, nowMs + Number(ttl)) });
  }

  #listIds(run: Run, nowMs: number): Set<string> {
    const notice = this.#byRun.get(run);
    return notice && nowMs < notice.expiryMs ? notice.ids : new Set();
  }
}
