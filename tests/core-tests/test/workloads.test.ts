import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { findWorseRows, parseTable } from "../tools/workloads/table.ts";

const inTool = (file: string) =>
  fileURLToPath(new URL(`../tools/workloads/${file}`, import.meta.url));

const recorded = parseTable(readFileSync(inTool("workload-table.md"), "utf8"));

/** Runs `pnpm workloads`. */
const runWorkloads = (...args: string[]) =>
  new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    execFile(process.execPath, [inTool("run.ts"), ...args], (error, stdout, stderr) =>
      resolve({ code: error ? error.code : 0, stdout, stderr }),
    );
  });

it("no workload costs more than a fifth above its recorded figures", async () => {
  const { code, stdout, stderr } = await runWorkloads();
  expect(code, stderr).toBe(0);
  expect([...parseTable(stdout).keys()]).toEqual([...recorded.keys()]);
});

it.each(["commands", "bytes", "messages", "p99 wait", "timeouts"] as const)(
  "a workload is worse if its %s have grown by more than a fifth",
  (column) => {
    const before = { commands: 10, bytes: 10, messages: 10, "p99 wait": 10, timeouts: 10 };
    const now = new Map([
      ["within", { ...before, [column]: 12 }],
      ["beyond", { ...before, [column]: 12.1 }],
      ["new", before],
    ]);
    const record = new Map(["within", "beyond"].map((name) => [name, before]));
    expect([...findWorseRows(now, record).keys()]).toEqual(["beyond", "new"]);
  },
);
