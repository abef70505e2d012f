import { BaseSequencer, type TestSpecification } from "vitest/node";
import { readDurations, toRecordedPath } from "./durations.ts";

/** The last slow file starts after this share of the others, so that no run ends with a single file. */
const SPREAD_SHARE = 0.85;

/**
 * Spreads the slow files evenly among the others, longest first, so that those that keep a core busy do not all run
 * concurrently. Vitest would run one project after the other, so that the cores are overloaded during some projects,
 * and idle during others. It also knows no durations in a new clone.
 */
export class SpreadingSequencer extends BaseSequencer {
  readonly #durations = readDurations();

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // Vitest ends a shared worker if the next file cannot use it, so the files that share workers stay together.
    const isolated = files.filter(({ project }) => project.config.isolate);
    const sharing = files.filter(({ project }) => !project.config.isolate);
    return [...(await this.#spread(isolated)), ...(await this.#spread(sharing))];
  }

  async #spread(files: TestSpecification[]): Promise<TestSpecification[]> {
    const getSeconds = ({ moduleId }: TestSpecification): number =>
      this.#durations[toRecordedPath(moduleId)] ?? 0;
    const slow = files
      .filter((file) => getSeconds(file) > 0)
      .sort((a, b) => getSeconds(b) - getSeconds(a));
    const order = await super.sort(files.filter((file) => !slow.includes(file)));
    const gap = (order.length * SPREAD_SHARE) / slow.length;
    for (const [index, file] of slow.entries()) {
      order.splice(index + Math.round(index * gap), 0, file);
    }
    return order;
  }
}
