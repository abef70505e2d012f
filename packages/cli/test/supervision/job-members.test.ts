import { expect, it, vi } from "vitest";
import { findSharedOrigin, JobMembers } from "../../src/supervision/job-members.ts";
import { FakeMachine } from "./fake-machine.ts";

vi.mock("node:timers/promises", () => import("./fake-timer-promises.ts"));
// The fake machine has sessions on every system.
vi.mock("../../src/supervision/process-table.ts", async (importOriginal) => ({
  ...(await importOriginal()),
  SHOWS_SESSIONS: true,
}));

const MARKED = { environment: "REDLATCH_JOBS=outer mark" };

function startJob(place: "background" | "foreground", machine = new FakeMachine()) {
  const shared = place === "foreground" ? findSharedOrigin() : undefined;
  const pid = machine.start("command", "redlatch", { leads: shared ? undefined : "session" });
  const onChange = vi.fn();
  const members = new JobMembers({ mark: "mark", pid, shared }, onChange);
  return { machine, members, onChange, find: () => toNames(members.find()) };
}

const toNames = (entries: readonly { name: string }[]) =>
  [...new Set(entries.map(({ name }) => name))].sort();

it("a job consists of its session, its descendants and their sessions", () => {
  const { machine, find } = startJob("background");
  machine.start("parent", "command");
  machine.start("orphan", "parent", { leads: "group" });
  machine.start("step", "command", { leads: "session" });
  machine.start("step's parent", "step");
  machine.start("step's orphan", "step's parent");
  machine.start("stranger", "shell");
  machine.end("parent");
  machine.end("step's parent");
  expect(find()).toEqual(["command", "orphan", "step", "step's orphan"]);
});

it("a daemon is no part of a job, although it has the mark", () => {
  const { machine, members, find } = startJob("background");
  machine.start("daemon", "init", { leads: "session", ...MARKED });
  members.beginStop();
  expect(find()).toEqual(["command"]);
});

it("a job whose command is unknown is found by its mark, but only during a stop", () => {
  const machine = new FakeMachine();
  machine.start("command", "init", { leads: "session", ...MARKED });
  machine.start("stranger", "init", { leads: "session", environment: "REDLATCH_JOBS=other" });
  const members = new JobMembers({ mark: "mark" });
  expect(members.find()).toEqual([]);
  members.beginStop();
  expect(toNames(members.find())).toEqual(["command"]);
  members.cancelStop();
  expect(members.find()).toEqual([]);
});

it("a step and its session stay in a job after a stop has begun, unless the stop is cancelled", () => {
  const { machine, members, find } = startJob("background");
  machine.start("step", "command", { leads: "session" });
  members.beginStop();
  machine.end("command");
  expect(find()).toEqual(["step"]);
  machine.start("successor", "step");
  machine.end("step");
  expect(find()).toEqual(["successor"]);
  members.cancelStop();
  expect(find()).toEqual([]);
});

it("a later process with the ID of a member is no part of the job, nor is its session", () => {
  const { machine, members, find } = startJob("background");
  const pid = machine.start("step", "command", { leads: "session" });
  members.beginStop();
  machine.end("step");
  machine.start("stranger", "init", { leads: "session", pid });
  machine.start("stranger's child", "stranger");
  expect(find()).toEqual(["command"]);
});

it("a process that is older than redlatch is no part of a job", () => {
  const machine = new FakeMachine();
  const members = new JobMembers({ mark: "mark", pid: machine.get("init").pid });
  expect(members.find()).toEqual([]);
});

it("the listener hears of all members that are kept, and only if there are new ones", () => {
  const { machine, members, onChange } = startJob("background");
  members.keep(members.find());
  members.keep(members.find());
  machine.start("step", "command");
  members.keep(members.find());
  members.cancelStop();
  expect(onChange.mock.calls.map(([kept]) => toNames(kept))).toEqual([
    ["command"],
    ["command", "step"],
    [],
  ]);
});

it("in the foreground, a job has its descendants and marked orphans, and nothing else of the terminal", () => {
  const { machine, members, find } = startJob("foreground");
  machine.start("step", "command");
  machine.start("parent", "command");
  machine.start("orphan", "parent", MARKED);
  machine.end("parent");
  machine.start("stranger", "shell", { leads: "group" });
  expect(find()).toEqual(["command", "orphan", "step"]);
  members.beginStop();
  machine.end("command");
  expect(find()).toEqual(["orphan", "step"]);
});

it("in the foreground, another user's orphan belongs to the job only if it is new in the group", () => {
  const machine = new FakeMachine();
  const startOrphan = (name: string, parent: string, traits: object) => {
    machine.start("parent", parent);
    machine.start(name, "parent", traits);
    machine.end("parent");
  };
  startOrphan("neighbour", "redlatch", { isForeign: true });
  const { find } = startJob("foreground", machine);
  startOrphan("sudo step", "command", { isForeign: true });
  startOrphan("another group", "shell", { isForeign: true });
  startOrphan("our own", "neighbour", {});
  machine.start("neighbour's child", "neighbour", { isForeign: true });
  expect(find()).toEqual(["command", "sudo step"]);
});

it("in the foreground, steps that were seen before their parent has ended stay in the job", async () => {
  const { machine, members, onChange, find } = startJob("foreground");
  members.follow(new AbortController().signal);
  machine.start("step", "command");
  machine.start("own session", "command", { leads: "session" });
  await vi.advanceTimersByTimeAsync(500);
  expect(onChange.mock.calls.map(([seen]) => toNames(seen))).toEqual([
    ["command"],
    ["command", "own session", "step"],
  ]);
  machine.end("command");
  expect(find()).toEqual(["step"]);
  members.beginStop();
  expect(find()).toEqual(["own session", "step"]);
});

it("a signal that arrives while the table is read still finds the steps of the earlier reading", async () => {
  const { machine, members, find } = startJob("foreground");
  machine.start("step", "command", { leads: "session" });
  members.follow(new AbortController().signal);
  await vi.advanceTimersByTimeAsync(50);
  machine.end("command");
  machine.afterReading = () => {
    machine.afterReading = () => {};
    setImmediate(() => members.beginStop());
  };
  await vi.advanceTimersByTimeAsync(100);
  expect(find()).toEqual(["step"]);
});

it.each([
  [0, 100],
  [15, 500],
  [300, 2_000],
])(
  "if a reading takes %i ms of CPU time, a job is looked at every %i ms until its end",
  async (cpuMs, pauseMs) => {
    const { machine, members } = startJob("foreground");
    vi.mocked(process.cpuUsage).mockReturnValue({ user: cpuMs * 400, system: cpuMs * 600 });
    const readAtMs: number[] = [];
    machine.afterReading = () => readAtMs.push(performance.now());
    const end = new AbortController();
    members.follow(end.signal);
    await vi.advanceTimersByTimeAsync(2.5 * pauseMs);
    end.abort();
    await vi.advanceTimersByTimeAsync(5 * pauseMs);
    expect(readAtMs).toEqual([0, 1, 2].map((count) => expect.closeTo(count * pauseMs, -1)));
  },
);
