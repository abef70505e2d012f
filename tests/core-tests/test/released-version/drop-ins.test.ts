import { startServers } from "@redlatch/test-servers";
import { beforeAll, describe, expect, it } from "vitest";
import { useBuilds } from "./build.ts";
import type { DropInCommands, DropInKind } from "./programs/drop-in-participant.ts";
import { bothOrders, type Version, withNewest } from "./releases.ts";
import { type Participant, startParticipant } from "./start-participant.ts";

const builds = useBuilds();

/** Enough attempts for a release to reach all servers. */
const ATTEMPTS = 50;

describe.each(bothOrders(withNewest("added-semaphores")))("first %s, then %s", (first, second) => {
  let one: Participant<DropInCommands>;
  let two: Participant<DropInCommands>;
  beforeAll(async () => {
    const pool = await startServers(3);
    const urls = pool.servers.map(({ url }) => url);
    const start = (version: Version) =>
      startParticipant<DropInCommands>(builds.program(version, "drop-in-participant"), { urls });
    [one, two] = [start(first), start(second)];
    return () => {
      one.end();
      two.end();
      return pool.stop();
    };
  });

  it.each<[DropInKind, number, string]>([
    ["redlock 5", 1, "ExecutionError"],
    ["redlock 4", 1, "LockError"],
    ["Mutex", 1, "timeout"],
    ["RedlockMutex", 1, "timeout"],
    ["Semaphore", 2, "timeout"],
    ["MultiSemaphore", 2, "timeout"],
    ["RedlockSemaphore", 2, "timeout"],
    ["RedlockMultiSemaphore", 2, "timeout"],
  ])(
    "the drop-in for %s admits %i at a time, in both processes together",
    async (kind, holders, refusal) => {
      for (const holder of [one, two].slice(0, holders))
        await holder.ask("acquire", kind, ATTEMPTS);
      await expect(two.ask("acquire", kind, 1)).rejects.toThrow(refusal);
      await one.ask("release", kind);
      await two.ask("acquire", kind, ATTEMPTS);
      await expect(one.ask("acquire", kind, 1)).rejects.toThrow(refusal);
    },
  );
});
