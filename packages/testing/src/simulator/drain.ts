/** Lets all promises settle that can, before virtual time advances. */
export type Drain = (activity: Activity) => Promise<void>;

/** Notes that the simulated code was active: it read its clock, sent a command, set a timer or got an answer. */
export interface Activity {
  active: boolean;
}

/**
 * After this many turns of the microtask queue without activity, nothing is left to run. The longest chains of promises
 * take over 20 turns: an extension of a lost lease waits there behind a confirmation for each restarted node. If the
 * number were too small, code would run outside its turn, which is detected. A test also compares the histories with
 * those of a drain that waits for the event loop.
 */
const QUIET_TURNS = 40;

/** After this many turns, the code is assumed to be in an endless loop. */
const MAX_TURNS = 100_000;

const settled = Promise.resolve();

/**
 * Runs microtasks until there was no activity for a while. It is fast and works on every platform. One callback serves all
 * turns, because an `await` for each would be a third of what a simulation allocates.
 */
export const drainByTurns: Drain = (activity) =>
  new Promise((resolve, reject) => {
    let quiet = 0;
    let turns = 0;
    const turn = (): void => {
      quiet = activity.active ? 1 : quiet + 1;
      if (activity.active) turns++;
      activity.active = false;
      if (quiet === QUIET_TURNS) resolve();
      else if (turns <= MAX_TURNS) settled.then(turn);
      else reject(new Error("the code turns in circles: its promises never rest"));
    };
    settled.then(turn);
  });
