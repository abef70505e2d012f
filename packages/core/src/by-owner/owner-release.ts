import type { ReleaseOutcome } from "../base/events.ts";
import { roundTimeoutMs } from "../base/settings.ts";
import { lossReason, majorityAnswer } from "../base/tally.ts";
import { keyValue, type Vote } from "../base/vote.ts";
import { BY_OWNER_RELEASE } from "../lua/scripts.generated.ts";
import { publishOptions, type ScriptCommand } from "../nodes/script.ts";
import type { Overtime } from "../quorum/overtime.ts";
import type { Round } from "../quorum/round.ts";
import { runOnAllNodes } from "../quorum/send-round.ts";
import type { OwnerCall } from "./owner-call.ts";
import { listOwnersTokens, parseOwnersVote } from "./owner-mutex.ts";
import { repeatDeletion } from "./repeat-deletion.ts";

/**
 * The rounds of one release by owner. Each deletes the keys whose tokens the earlier ones have read, so the first one
 * only reads. A node that still has a key of the owner grants, and names its token.
 *
 * On a slow server that has just restarted, an acquisition can arrive after these rounds. Its key then stays there
 * until it expires, but the lock is free as long as the other servers form a majority.
 */
export class OwnerRelease {
  readonly #call: OwnerCall;
  readonly #overtime: Overtime;
  /** The rounds that a majority has answered. */
  readonly #rounds: Round[] = [];
  /** Its command also names the tokens of all earlier deletions. */
  #lastDeletion: { readonly command: ScriptCommand; readonly round: Round } | undefined;

  constructor(call: OwnerCall, overtime: Overtime) {
    this.#call = call;
    this.#overtime = overtime;
  }

  /** Sends rounds until one finds no new token. After `unreachable`, another call goes on with the same tokens. */
  async deleteKeys(): Promise<ReleaseOutcome> {
    const { engine, settings } = this.#call;
    const { clock, nodes } = engine.nodeGroup;
    const giveUpAtMs = clock.monotonicMs() + roundTimeoutMs(nodes, settings);
    while (true) {
      const tokens = listOwnersTokens(this.#listVotes());
      const round = this.#send(tokens);
      if ((await round.until(lossReason)) === "unreachable") return "unreachable";
      this.#rounds.push(round);

      const hasNewTokens = listOwnersTokens(this.#listVotes()).length > tokens.length;
      if (!hasNewTokens) return this.#rounds.some(mayHaveHeld) ? "released" : "expired";
      // An extension has replaced a token. After this time, the new one could belong to the owner's next hold.
      if (this.#lastDeletion && clock.monotonicMs() >= giveUpAtMs) return "unreachable";
    }
  }

  /** Repeats the last deletion in the background, unchanged: a later reply may name a token of the owner's next hold. */
  repeatOnFailedNodes(): void {
    if (!this.#lastDeletion) return;
    const { command, round } = this.#lastDeletion;
    const { engine, settings } = this.#call;
    const { clock, nodes } = engine.nodeGroup;
    const timeoutMs = roundTimeoutMs(nodes, settings);
    const expiresAtMs = clock.monotonicMs() + longestRemainingMs(this.#listVotes());
    round.eachVote().forEach(async (vote, index) => {
      if ((await vote).outcome === "failed")
        repeatDeletion(engine, index, { command, timeoutMs, expiresAtMs });
    });
  }

  #send(tokens: readonly string[]): Round {
    const { engine, settings } = this.#call;
    const command = buildCommand(this.#call, tokens);
    const round = runOnAllNodes(engine.nodeGroup, settings, () => command, {
      overtime: this.#overtime,
    });
    engine.nodeGroup.background.track(round.complete(), settings.waitUntil);
    if (tokens.length > 0) this.#lastDeletion = { command, round };
    return round;
  }

  /** Includes the replies that have arrived after their round was decided. */
  #listVotes(): readonly Vote[] {
    return this.#rounds.flatMap(({ votes }) => votes);
  }
}

function buildCommand({ settings, mutex }: OwnerCall, tokens: readonly string[]): ScriptCommand {
  const value = keyValue(settings.random.token(), settings.owner);
  const publish = settings.wakeUp ? publishOptions(mutex.channels) : [];
  return {
    script: BY_OWNER_RELEASE,
    keys: [mutex.key],
    args: [value, tokens.join(" "), ...publish],
    parse: parseOwnersVote,
    isRepeatable: true,
  };
}

/** Whether the owner had a majority in this round, or may have had one with the nodes that did not answer. */
function mayHaveHeld({ tally }: Round): boolean {
  return majorityAnswer(tally) !== "no";
}

function longestRemainingMs(votes: readonly Vote[]): number {
  return Math.max(
    ...votes.map((vote) => (vote.outcome === "granted" ? (vote.remainingMs ?? 0) : 0)),
  );
}
