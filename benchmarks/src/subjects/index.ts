import type { Subject } from "../subject.ts";
import { dropIns } from "./drop-ins.ts";
import { redlatchAt } from "./earlier.ts";
import { plainCommands } from "./raw.ts";
import { redisSemaphore } from "./redis-semaphore.ts";
import { redlatch } from "./redlatch.ts";
import { redlock4 } from "./redlock-4.ts";
import { redlock5 } from "./redlock-5.ts";
import { redlockUniversal, redlockUniversalOnNodeRedis } from "./redlock-universal.ts";
import { sesamecareRedlock } from "./sesamecare-redlock.ts";
import { simpleRedisMutex } from "./simple-redis-mutex.ts";

const { AGAINST } = process.env;

/** Redlatch at the commit that the environment names, if it does. */
export const earlier: readonly Subject[] = AGAINST ? redlatchAt(AGAINST) : [];

const peers: readonly Subject[] = [
  redlock5,
  redlock4,
  sesamecareRedlock,
  redisSemaphore,
  redlockUniversal,
  simpleRedisMutex,
];

/** Each library once, for scenarios in which the driver and the options make little difference. */
export const libraries: readonly Subject[] = [
  ...redlatch.slice(0, 1),
  ...earlier.slice(0, 1),
  ...peers,
];

/** The libraries that extend locks by themselves, and Redlatch on both drivers. */
export const extendingLibraries = [
  ...libraries.slice(0, 1),
  ...redlatch.filter(({ driver }) => driver === "node-redis"),
  ...libraries.slice(1),
].filter((subject): subject is Required<Subject> => subject.extensionPeriodMs !== undefined);

export const subjects: readonly Subject[] = [
  ...redlatch,
  ...earlier,
  ...peers.flatMap((peer) =>
    peer === redlockUniversal ? [peer, redlockUniversalOnNodeRedis] : [peer],
  ),
  plainCommands,
  ...dropIns,
];

/** Returns the subject with this name. */
export function subjectNamed(name: string): Subject {
  const found = subjects.find((subject) => subject.name === name);
  if (!found) throw new Error(`no subject is named ${name}`);
  return found;
}
