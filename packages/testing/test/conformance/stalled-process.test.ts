import { expect, it, onTestFinished, vi } from "vitest";
import { silenceCases } from "../../src/conformance.ts";
import { memoryNode } from "../../src/index.ts";

/** Runs the case of the failed vote. The first `stalls` silences are over before the case can go on. */
function runWithStalls(stalls: number): Promise<void> {
  vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
  onTestFinished(() => void vi.useRealTimers());
  const node = memoryNode();
  let silences = 0;
  const silence = async (ms: number) => {
    node.hang();
    setTimeout(() => node.resume(), ms);
    silences++;
    if (silences <= stalls) vi.advanceTimersByTime(ms + 500);
  };
  return silenceCases.find(({ name }) => name.includes("failed vote"))!.run(node, { silence });
}

it("a right driver passes although the process stalls for longer than the silence", () =>
  runWithStalls(1));

it("a driver fails if its second vote outlasts the silence, too", () =>
  expect(runWithStalls(2)).rejects.toThrow('expected "QUORUM_UNREACHABLE", got "a lease"'));
