import { createHash } from "node:crypto";
import { relative } from "node:path";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/**
 * Shuffles the files so that a seed always gives the same order. Vitest's own shuffle also depends on the order in
 * which it has found the files, and that changes between runs.
 */
export class ShufflingSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { root, sequence } = this.ctx.config;
    const seed = sequence.seed ?? Date.now();
    console.log(`Shuffling the files with --sequence.seed=${seed}`);
    const computeRank = ({ moduleId }: TestSpecification): number =>
      createHash("sha256")
        .update(`${seed} ${relative(root, moduleId)}`)
        .digest()
        .readUInt32BE();
    return files.toSorted((a, b) => computeRank(a) - computeRank(b));
  }
}
