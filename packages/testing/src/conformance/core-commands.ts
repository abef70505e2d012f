import { type Clock, type Command, defineNode, Redlock } from "@redlatch/core";

/** The commands that the core sends for one lock: with the scripts' texts (EVAL) and with their digests (EVALSHA). */
export interface CoreCommands {
  readonly token: string;
  readonly acquire: Command;
  /** The core always sends this one with its text. */
  readonly check: Command;
  readonly extend: Command;
  readonly look: Command;
  readonly release: Command;
}

/** A task reuses keys only after a short hold. On this clock, not even a stall of the process makes a hold long. */
const STOPPED_CLOCK: Clock = { monotonicMs: () => 0, wallMs: () => 0, after: () => () => {} };

/** Records the core's commands, so that the cases always use those of the installed version. */
export async function coreCommands(
  resources: readonly string[],
  ttlMs: number,
  how: "EVAL" | "EVALSHA" = "EVAL",
): Promise<CoreCommands> {
  const recorded: Command[] = [];
  const recorder = defineNode("recorder", async (command) => {
    if (command[0] === "EVALSHA" && how === "EVAL") throw new Error("NOSCRIPT");
    if (command[0].startsWith("EVAL")) recorded.push(command);
    return 1;
  });
  const redlock = new Redlock([recorder], { ttlMs, autoExtend: false, clock: STOPPED_CLOCK });
  const previous = await redlock.acquire(resources);
  const waiting = redlock.acquire(resources);
  // The waiting call reuses the keys, so this release only checks them.
  await previous.release();
  const lease = await waiting;
  await lease.extend(2 * ttlMs);
  await lease.release();
  await redlock.inspect(resources[0] as string);
  await redlock.close();
  const [acquire, check, extend, release, look] = recorded as [
    Command,
    Command,
    Command,
    Command,
    Command,
  ];
  return { token: lease.token, acquire, check, extend, look, release };
}
