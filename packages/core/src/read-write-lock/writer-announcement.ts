import type { HolderDelay } from "../acquire/wait-policy.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { READER_ANNOUNCE_WRITER, SHARED } from "../lua/scripts.generated.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { requestVote } from "../nodes/run-script.ts";
import { publishOptions } from "../nodes/script.ts";
import { REPEATED } from "../quorum/overtime.ts";
import type { Round } from "../quorum/round.ts";
import { sendRound } from "../quorum/send-round.ts";
import { waitingKey } from "./reader.ts";

/** While a writer waits for the readers inside, keeps out new readers that ignore the line, such as `tryAcquire`. */
export class WriterAnnouncement {
  readonly #nodeGroup: NodeGroup;
  readonly #settings: Settings;
  readonly #lockKey: string;
  #value: string | undefined;
  #last: Round | undefined;

  constructor(nodeGroup: NodeGroup, settings: Settings, name: string) {
    this.#nodeGroup = nodeGroup;
    this.#settings = settings;
    this.#lockKey = settings.keyPrefix + name;
  }

  /** Announces the writer until its next attempt, if readers hold the lock. Does not change the delay. */
  readonly holderDelay: HolderDelay = (delayMs, { id }) => {
    const limitMs = roundTimeoutMs(this.#nodeGroup.nodes, this.#settings);
    if (id === SHARED) this.#send(delayMs + limitMs);
    return delayMs;
  };

  /** Lets readers in again. If the writer has given up, also wakes those that wait. */
  withdraw(hasWon: boolean): void {
    if (this.#last) this.#send(0, hasWon ? [] : [this.#lockKey]);
  }

  #send(ms: number, channels: readonly string[] = []): void {
    const key = this.#lockKey;
    this.#value ??= this.#settings.random.token();
    const args = [this.#value, String(Math.ceil(ms)), ...publishOptions(channels)];
    this.#last = sendRound(this.#nodeGroup, {
      key,
      settings: this.#settings,
      overtime: REPEATED,
      send: async (node, index, onVote, options) => {
        // Otherwise the previous announcement could come later. It is still the last one, as all nodes are asked at once.
        if (!node.ordered) await this.#last?.voteFrom(index);
        requestVote(
          node,
          { script: READER_ANNOUNCE_WRITER, keys: [key, waitingKey(node, key)], args },
          options,
          onVote,
        );
      },
    });
    this.#nodeGroup.background.track(this.#last.complete(), this.#settings.waitUntil);
  }
}
