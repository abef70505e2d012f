import { readdirSync, readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { watchOtherPrograms } from "../src/measure/other-programs.ts";

vi.mock("node:fs");

const CHILD = process.pid + 1;
const OTHER = process.pid + 2;

/** Sets the clock, and the ticks in /proc. A core has 100 ticks in a second. */
function setMachine({ nowMs = 0, own = 0, child = 0, other = 0, stolen = 0 }) {
  const toStat = (pid: number, parent: number, ticks: number) =>
    `${pid} (a (b) c) R ${parent} 7 7 7 7 7 7 7 7 7 ${ticks} 0 0 0 20`;
  const files: Record<string, string> = {
    "/proc/stat": `cpu  7 7 7 7 7 7 7 ${stolen} 7 7`,
    [`/proc/${process.pid}/stat`]: toStat(process.pid, 0, own),
    [`/proc/${CHILD}/stat`]: toStat(CHILD, process.pid, child),
    [`/proc/${OTHER}/stat`]: toStat(OTHER, 0, other),
  };
  vi.mocked(readdirSync).mockReturnValue(["stat", process.pid, CHILD, OTHER].map(String) as never);
  vi.mocked(readFileSync).mockImplementation((path) => files[String(path)]!);
  vi.spyOn(performance, "now").mockReturnValue(nowMs);
}

it("other programs and the host count as a share of one core, but the benchmark's processes do not", () => {
  setMachine({ nowMs: 1_000, other: 500, stolen: 500 });
  const readShare = watchOtherPrograms();
  setMachine({ nowMs: 3_000, own: 200, child: 100, other: 540, stolen: 510 });
  expect(readShare()).toBe(0.25);
});
