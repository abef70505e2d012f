import { watchOtherPrograms } from "./other-programs.ts";

/** A trial is disturbed if other programs use more than this share of one core meanwhile. */
const BUSY_SHARE = 0.25;
/** A trial is an outlier if it reaches less than this share of the speed of its item's best trial. */
const OUTLIER_SHARE = 0.5;

export interface RoundPlan<Item, Result> {
  readonly items: readonly Item[];
  readonly rounds: number;
  run(item: Item): Promise<Result>;
  /** Returns the speeds by which outliers are recognised. Omit it if slow trials are a property of the item. */
  speeds?(result: Result): readonly number[];
}

export interface TrialCounts {
  planned: number;
  repeated: number;
  /** The number of items of which at least half of the trials stayed disturbed, so that their median is unreliable. */
  unreliable: number;
}

interface Trial<Item, Result> {
  readonly item: Item;
  readonly result: Result;
  readonly isDisturbed: boolean;
  readonly isRepeat: boolean;
}

/** Runs the trials of a scenario, and repeats those that were disturbed. */
export class Trials {
  readonly counts: TrialCounts = { planned: 0, repeated: 0, unreliable: 0 };
  readonly #repeatShare: number;
  readonly #watch: typeof watchOtherPrograms;

  constructor(repeatShare: number, watch = watchOtherPrograms) {
    this.#repeatShare = repeatShare;
    this.#watch = watch;
  }

  /** Runs each item once in each round. Returns a result for each round, by item. */
  async runRounds<Item, Result>(plan: RoundPlan<Item, Result>): Promise<Map<Item, Result[]>> {
    const trials: Trial<Item, Result>[] = [];
    for (let round = 0; round < plan.rounds; round++)
      for (const item of rotated(plan.items, round)) trials.push(await this.#run(plan, item));
    this.counts.planned += trials.length;
    await this.#repeat(plan, trials);
    const results = new Map<Item, Result[]>();
    for (const item of plan.items) {
      const own = trials.filter((trial) => trial.item === item);
      if (countDisturbed(own, item) >= own.length / 2) this.counts.unreliable++;
      results.set(
        item,
        own.map(({ result }) => result),
      );
    }
    return results;
  }

  /** Replaces trials by new ones. That happens after the last round, when a short disturbance is over. */
  async #repeat<Item, Result>(plan: RoundPlan<Item, Result>, trials: Trial<Item, Result>[]) {
    for (let left = Math.ceil(trials.length * this.#repeatShare); left > 0; left--) {
      const trial = findMostDisturbed(trials) ?? findOutlier(plan, trials);
      if (!trial) return;
      trials[trials.indexOf(trial)] = await this.#run(plan, trial.item, true);
      this.counts.repeated++;
    }
  }

  async #run<Item, Result>(plan: RoundPlan<Item, Result>, item: Item, isRepeat = false) {
    const readShare = this.#watch();
    const result = await plan.run(item);
    return { item, result, isDisturbed: readShare() > BUSY_SHARE, isRepeat };
  }
}

const countDisturbed = <Item>(trials: readonly Trial<Item, unknown>[], item: Item): number =>
  trials.filter((trial) => trial.item === item && trial.isDisturbed).length;

/** Returns a disturbed trial of the item that has most of them. */
const findMostDisturbed = <Item, Result>(trials: readonly Trial<Item, Result>[]) =>
  trials
    .filter(({ isDisturbed }) => isDisturbed)
    .sort((a, b) => countDisturbed(trials, b.item) - countDisturbed(trials, a.item))[0];

/** A repeated trial is never an outlier: if it is slow again, that is the result. */
function findOutlier<Item, Result>(
  { speeds = () => [] }: RoundPlan<Item, Result>,
  trials: readonly Trial<Item, Result>[],
): Trial<Item, Result> | undefined {
  const isMuchSlower = (result: Result, other: Result): boolean =>
    speeds(result).some((speed, index) => speed < (speeds(other)[index] ?? 0) * OUTLIER_SHARE);
  return trials.find(
    ({ item, result, isRepeat }) =>
      !isRepeat &&
      trials.some((other) => other.item === item && isMuchSlower(result, other.result)),
  );
}

/**
 * Returns the items in the order of a round. Each round begins with another item, so that disturbances do not always
 * affect the same one.
 */
export function rotated<Item>(items: readonly Item[], round: number): readonly Item[] {
  const start = items.length === 0 ? 0 : round % items.length;
  return [...items.slice(start), ...items.slice(0, start)];
}
