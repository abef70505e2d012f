import { returnNoticeKey } from "../base/key-names.ts";
import type { RedisNode, ReturningHolders } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import type { Claim } from "../quorum/claim.ts";
import type { ExtendedLease } from "./extended-lease.ts";
import type { LostKeys } from "./lost-keys.ts";

/** The holders of one Redlock. */
interface Holders {
  count(): number;
  listLeases(): readonly ExtendedLease[];
  listLostKeys(): readonly LostKeys[];
}

/** Tells the adapter of one node whether the keys of a Redlock are back on its new server. */
export class ReturningKeys implements ReturningHolders {
  readonly noticeKey: string;
  readonly #index: number;
  readonly #holders: Holders;
  #replacedMs = -Infinity;

  constructor(node: RedisNode, index: number, { keyPrefix }: Settings, holders: Holders) {
    // A client puts its prefix only before declared keys.
    this.noticeKey = (node.keyPrefix ?? "") + returnNoticeKey(keyPrefix);
    this.#index = index;
    this.#holders = holders;
  }

  /** Notes that all grants until now may have come from another server. */
  noteReplacement(nowMs: number): void {
    this.#replacedMs = nowMs;
  }

  count(): number {
    return this.#holders.count();
  }

  /** Nobody need wait for a held lease's keys that had expired on this node, or for lost keys that another token blocks. */
  areKeysMissing(): boolean {
    const index = this.#index;
    const isLeaseMissing = ({ lock: { claim } }: ExtendedLease): boolean =>
      this.#hasOnlyOldGrant(claim) && claim.keyStates.hasPromised(index);
    const areLostKeysMissing = (keys: LostKeys): boolean =>
      this.#hasOnlyOldGrant(keys.claim) && !keys.isBlockedOn(index);
    return (
      this.#holders.listLeases().some(isLeaseMissing) ||
      this.#holders.listLostKeys().some(areLostKeysMissing)
    );
  }

  #hasOnlyOldGrant({ keyStates }: Claim): boolean {
    return (keyStates.grantedMs(this.#index) ?? Infinity) < this.#replacedMs;
  }
}
