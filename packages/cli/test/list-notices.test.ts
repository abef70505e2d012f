import { expect, it } from "vitest";
import type { LockList } from "../src/lock-status/list-locks.ts";
import { HIGHEST_LIMIT, listNotices } from "../src/lock-status/list-notices.ts";

const LOCK = { resource: "a", kind: "lock", verdict: "held", holders: [], waiters: 0 } as const;
const COMPLETE: LockList = {
  locks: Array(5).fill(LOCK),
  stoppedBy: undefined,
  omitted: { count: 0, isExact: true },
  failures: [],
};

it.each([
  [8, true, 'add the pattern "scheduled:*"'],
  [7, true, 'add the pattern "scheduled:*" and set --limit to 100000'],
  [8, false, 'add the pattern "scheduled:*" and set --limit to 100000'],
  [HIGHEST_LIMIT, false, 'add the pattern "scheduled:*"'],
])(
  "list advises a higher limit only if eight locks may exceed it and it can be raised (limit %i, exact count: %s)",
  (limit, isExact, advice) => {
    const found = { ...COMPLETE, omitted: { count: 3, isExact } };
    const [notice] = listNotices(found, { hasPattern: false, limit });
    expect(notice?.split("To list them, ")[1]).toBe(advice);
  },
);

it.each([
  [false, "give a pattern"],
  [true, "narrow the pattern"],
])("list does not advise raising the highest limit (with a pattern: %s)", (hasPattern, advice) => {
  const found: LockList = { ...COMPLETE, stoppedBy: "limit" };
  expect(listNotices(found, { hasPattern, limit: HIGHEST_LIMIT })).toEqual([
    `there may be more locks: ${advice}`,
  ]);
});

it.each([false, true])(
  "list advises no argument if its search ran out of time (with a pattern: %s)",
  (hasPattern) => {
    expect(listNotices({ ...COMPLETE, stoppedBy: "time" }, { hasPattern, limit: 1_000 })).toEqual([
      "there may be more locks: the search stopped after 30 seconds",
    ]);
  },
);
