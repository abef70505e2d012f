import { type Command, defineNode, Redlock } from "@redlatch/core";

/** The commands that the core sends for one lock: with the scripts' texts (EVAL) and with their digests (EVALSHA). */
export interface CoreCommands {
  readonly token: string;
  readonly acquire: Command;
  readonly extend: Command;
  readonly look: Command;
  readonly release: Command;
}

/** Records the core's commands, so that the cases always use those of the installed version. */
export async function coreCommands(
  resources: readonly string[],
  ttlMs: number,
  how: "EVAL" | "EVALSHA" = "EVAL",
): Promise<CoreCommands> {
  const recorded: Command[] = [];
  const recorder = defineNode("recorder", async (command) => {
    if (command[0] === how) recorded.push(command);
    if (command[0] === "EVALSHA" && how === "EVAL") throw new Error("NOSCRIPT");
    return 1;
  });
  const redlock = new Redlock([recorder], { ttlMs, autoExtend: false });
  const lease = await redlock.acquire(resources);
  await lease.extend(2 * ttlMs);
  await lease.release();
  await redlock.inspect(resources[0] as string);
  await redlock.close();
  const [acquire, extend, release, look] = recorded as [Command, Command, Command, Command];
  return { token: lease.token, acquire, extend, look, release };
}
