import type { Fault } from "./faults.ts";

/** How a call ends, and how long after the start of the fault at the latest. A call that fails says why it may. */
type Cell =
  | { readonly outcome: "ok"; readonly withinMs: number }
  | { readonly outcome: string; readonly withinMs: number; readonly because: string };

/** A row's cell for each fault. A pair has one for a single server, and one for three. */
export type Outcomes = Record<Fault, Cell | readonly [Cell, Cell]>;

export function findCell(outcomes: Outcomes, fault: Fault, servers: number): Cell {
  const cell = outcomes[fault];
  return "outcome" in cell ? cell : cell[servers === 1 ? 0 : 1];
}

const ok = (withinMs: number): Cell => ({ outcome: "ok", withinMs });

const fails = (outcome: string, withinMs: number, because: string): Cell => ({
  outcome,
  withinMs,
  because,
});

/** Enough for some round trips to a near server, and for a new connection. */
const SOON_MS = 50;
const TIMEOUT_MS = 500;
const UNREACHABLE = "QUORUM_UNREACHABLE";

export const LONG_WORK_MS = 12_000;

/** One of three servers may restart at any time. */
const restart = (onOneServer: Cell) => [onOneServer, ok(SOON_MS)] as const;

/** `using`, `acquire` and `once` wait out every fault. After a restart, that includes the pause. */
export const WAITING_CALL: Outcomes = {
  stall: ok(2_000),
  lostConnection: ok(SOON_MS),
  hungMinority: ok(SOON_MS),
  // Up to four round trips, if the server must be sent two scripts.
  slowServer: ok(1_200),
  restartWithData: restart(ok(3_000)),
  restartWithoutData: restart(ok(10_500)),
};

/** A call that survives the same faults, but fails while its only server is down. */
function failsInOutage(outcome: string, because: string, withinMs = SOON_MS): Outcomes {
  const cell = restart(fails(outcome, withinMs, because));
  return { ...WAITING_CALL, restartWithData: cell, restartWithoutData: cell };
}

const ONE_ROUND = "the call does not wait out an outage, and its caller may repeat it";

export const TRY = failsInOutage(UNREACHABLE, "a try does not wait out an outage");

export const SHORT_WAIT = failsInOutage(UNREACHABLE, "waitMs ends within the pause", 700 + SOON_MS);

export const NO_WAIT: Outcomes = {
  ...failsInOutage(UNREACHABLE, "waitMs leaves no time for an outage"),
  lostConnection: fails(UNREACHABLE, SOON_MS, "waitMs leaves no time for a second attempt"),
};

export const ONE_COMMAND = failsInOutage(UNREACHABLE, ONE_ROUND);

export const RELEASE_BY_OWNER = failsInOutage("unreachable", "it waits only with outageWaitMs");

export const INSPECTION: Outcomes = {
  ...failsInOutage("unreachable", "it reports the outage"),
  // It waits for every node, in up to two rounds.
  hungMinority: [ok(SOON_MS), ok(2 * TIMEOUT_MS)],
};

const NOT_RESENT = "its command is not sent again after a lost connection";

export const FORCED_RELEASE: Outcomes = {
  ...failsInOutage("unreachable", ONE_ROUND),
  lostConnection: fails("unreachable", SOON_MS, "a second deletion could hit the next holder"),
};

export const TRUST: Outcomes = {
  ...ONE_COMMAND,
  lostConnection: fails(UNREACHABLE, SOON_MS, NOT_RESENT),
  hungMinority: [ok(SOON_MS), ok(TIMEOUT_MS)],
};

export const COUNTER_LEADER: Outcomes = {
  ...ONE_COMMAND,
  lostConnection: fails(UNREACHABLE, SOON_MS, NOT_RESENT),
};

const IN_BACKGROUND = "the release is repeated in the background, so its caller need not wait";

export const RELEASE: Outcomes = {
  ...failsInOutage("unreachable", IN_BACKGROUND),
  stall: fails("unreachable", TIMEOUT_MS, IN_BACKGROUND),
  lostConnection: fails(
    "unreachable",
    SOON_MS,
    "it cannot tell whether its first command deleted the keys",
  ),
};

/** The first command of a reader's release meets a server without its script, and so deletes nothing. */
export const READER_RELEASE: Outcomes = { ...RELEASE, lostConnection: ok(SOON_MS) };

const always = (cell: Cell): Outcomes => ({
  stall: cell,
  lostConnection: cell,
  hungMinority: cell,
  slowServer: cell,
  restartWithData: cell,
  restartWithoutData: cell,
});

export const DISPOSAL: Outcomes = {
  ...always(ok(SOON_MS)),
  stall: ok(TIMEOUT_MS),
  slowServer: ok(600),
};

export const CLOSE = always(ok(SOON_MS));

export const LONG_WORK: Outcomes = {
  ...always(ok(LONG_WORK_MS + SOON_MS)),
  slowServer: ok(LONG_WORK_MS + 1_000),
  restartWithoutData: [
    fails("LEASE_LOST", LONG_WORK_MS + SOON_MS, "the only server has lost the lock"),
    ok(LONG_WORK_MS + SOON_MS),
  ],
};

export const STORED_RESULT: Outcomes = {
  ...WAITING_CALL,
  restartWithData: restart(ok(1_000)),
  restartWithoutData: restart(fails("ran again", 10_500, "the only server has lost the result")),
};

/** Storing a result waits for no pause. */
export const STORE: Outcomes = {
  ...WAITING_CALL,
  stall: ok(2_600),
  lostConnection: ok(1_000),
  restartWithData: restart(ok(1_000)),
  restartWithoutData: restart(ok(1_000)),
};

/** A candidate attempts again after a delay. */
export const CAMPAIGN: Outcomes = { ...WAITING_CALL, stall: ok(3_000) };

/** The elected process waits before it leads, which takes 20 seconds without a fault. */
export const COUNTER_CAMPAIGN = always(ok(25_000));
