import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { requestVote, skippedVote } from "../nodes/run-script.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import { REPEATED } from "./overtime.ts";
import type { Round } from "./round.ts";
import { createRound } from "./send-round.ts";
import type { TimedRound } from "./timed-round.ts";

/** While this many checks are undecided, further releases share one. Over HTTP, each would take a connection. */
const MOST_UNDECIDED = 4;

/** Asks the nodes whether keys are still there, each time a task leaves them to the next one. */
export class KeyChecks {
  /** Tells the lease that has the keys now. */
  onKeysGone: ((votes: readonly Vote[]) => void) | undefined;
  readonly #nodeGroup: NodeGroup;
  readonly #settings: Settings;
  readonly #command: ScriptCommand;
  readonly #undecided = new Set<Round>();
  /** The check that waits for one of these. */
  #unsent: TimedRound | undefined;
  #areKeysGone = false;
  /** Whether a release may be on its way. */
  #mayBeReleased = false;

  constructor(nodeGroup: NodeGroup, settings: Settings, command: ScriptCommand) {
    this.#nodeGroup = nodeGroup;
    this.#settings = settings;
    // A command that is sent again for its script could arrive after the release.
    this.#command = { ...command, sendsText: true };
  }

  get areKeysGone(): boolean {
    return this.#areKeysGone;
  }

  /** Returns a round that is sent now or later, but before the release. */
  ask(): Round {
    const round = this.#unsent ?? this.#createRound();
    this.#unsent = round;
    if (this.#undecided.size < MOST_UNDECIDED) this.#sendUnsent();
    return round;
  }

  /** Calls `release` when it can no longer overtake a check, which would take it for a loss. */
  beforeRelease(release: () => void): void {
    this.#sendUnsent();
    const [round] = this.#undecided;
    if (round && !this.#nodeGroup.isOrdered) {
      round.onDecision(majorityAnswer, () => this.beforeRelease(release));
      return;
    }
    this.#mayBeReleased = true;
    release();
  }

  /**
   * Notes that another process may give the keys a new token now, which cannot wait for a check. So on nodes that are
   * not `ordered`, a check that is still in flight cannot reveal a loss to the task that has left the keys.
   */
  handOver(): void {
    this.#sendUnsent();
    this.#mayBeReleased = true;
  }

  #createRound(): TimedRound {
    const command = this.#command;
    return createRound(this.#nodeGroup, {
      key: command.keys[0] as string,
      settings: this.#settings,
      // The check takes the place of a release, and gets no more time than that.
      overtime: REPEATED,
      connectMs: 0,
      send: (node, index, onVote, options) => {
        if (this.#nodeGroup.health[index]?.isSuspected) return onVote(skippedVote(node));
        requestVote(node, command, options, (vote) => {
          // If most nodes keep the order, our own release does not wait for the others either.
          const mayBeOvertaken = vote.outcome === "denied" && this.#mayBeReleased && !node.ordered;
          onVote(mayBeOvertaken ? skippedVote(node) : vote);
        });
      },
    });
  }

  #sendUnsent(): void {
    const round = this.#unsent;
    if (!round) return;
    this.#unsent = undefined;
    this.#undecided.add(round);
    round.onDecision(majorityAnswer, (majority) => {
      this.#undecided.delete(round);
      this.#sendUnsent();
      if (majority !== "no") return;
      this.#areKeysGone = true;
      this.onKeysGone?.(round.votes);
    });
    round.send();
  }
}
