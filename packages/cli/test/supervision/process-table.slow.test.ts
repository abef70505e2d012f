import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { afterEach, expect, it, vi } from "vitest";
import {
  listProcesses,
  type ProcessEntry,
  refusesSignals,
} from "../../src/supervision/process-table.ts";

vi.mock("node:child_process");
vi.mock("node:fs");

afterEach(() => void vi.restoreAllMocks());

function listOn(platform: NodeJS.Platform) {
  vi.spyOn(process, "platform", "get").mockReturnValue(platform);
  return listProcesses().map(({ readEnvironment, ...entry }) => ({
    ...entry,
    environment: readEnvironment(),
  }));
}

function listOnLinux(folders: string[], files: Record<string, string>) {
  vi.mocked(readdirSync).mockReturnValue(folders as never);
  vi.mocked(readFileSync).mockImplementation((path) => {
    const text = files[`${path}`.replace("/proc/", "")];
    if (text === undefined) throw new Error("ENOENT");
    return text;
  });
  return listOn("linux");
}

const stat = (name: string, state: string, threads = 1) =>
  `40 (${name}) ${state} 30 20 10 0 -1 4194304 90 0 0 0 0 0 0 0 25 0 ${threads} 0 7700 8500 250`;

it("on Linux, a process is read correctly although its name has spaces and parentheses", () => {
  expect(
    listOnLinux(["40"], { "40/stat": stat("a) (b) Z 1", "S"), "40/environ": "A=1\0" }),
  ).toEqual([
    {
      pid: 40,
      name: "a) (b) Z 1",
      parent: 30,
      group: 20,
      session: 10,
      start: 7_700,
      environment: "A=1\0",
    },
  ]);
});

it("on Linux, zombies and processes that have just ended do not count, unless a thread still runs", () => {
  const files = {
    "self/stat": stat("link", "R"),
    "41/stat": stat("zombie", "Z"),
    "42/stat": stat("dead", "X"),
    "44/stat": stat("threads", "Z", 2),
  };
  expect(listOnLinux(["self", "41", "42", "43", "44"], files)).toMatchObject([
    { name: "threads", environment: undefined },
  ]);
});

it.each([
  ["darwin", "-E"],
  ["freebsd", "-e"],
] as const)(
  "on %s, `ps %s` lists the processes, whose names show no argument",
  (platform, flag) => {
    vi.mocked(
      execFileSync,
    ).mockReturnValue(`  PID  PPID  PGID STAT STARTED                      COMMAND
   40    30    20 Ss   Mon Jan  5 09:15:00 2026     psql --password s3cret A=1
   41    30    20 Z+   Mon Jan  5 09:15:01 2026     <defunct>
`);
    expect(listOn(platform)).toEqual([
      {
        pid: 40,
        name: "psql",
        parent: 30,
        group: 20,
        session: 20,
        start: new Date(2026, 0, 5, 9, 15).getTime(),
        environment: expect.stringContaining("A=1"),
      },
    ]);
    expect(vi.mocked(execFileSync).mock.lastCall?.[1]).toContain(flag);
  },
);

it("the table is empty if it cannot be read", () => {
  vi.mocked(execFileSync).mockImplementation(() => {
    throw new Error("ENOENT");
  });
  expect(listOn("win32")).toEqual([]);
});

it.each([
  ["EPERM", true],
  ["ESRCH", false],
])("a process for which `kill` fails with %s belongs to another user: %s", (code, expected) => {
  vi.spyOn(process, "kill").mockImplementation(() => {
    throw Object.assign(new Error("kill"), { code });
  });
  expect(refusesSignals({ pid: 5_000_000 } as ProcessEntry)).toBe(expected);
});
