import {
  type CallOptions,
  type Clock,
  CounterElection,
  Election,
  extendByOwner,
  forget,
  type Lease,
  once,
  type Random,
  ReadWriteLock,
  type RedisNode,
  type Redlock,
  releaseByOwner,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import * as expected from "./outcomes.ts";

/** A process that has used its servers before. */
interface Process {
  readonly redlock: Redlock;
  readonly node: RedisNode;
  /** Absent on real servers. */
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  /** A name that no other row uses. */
  readonly name: string;
  sleep(ms: number): Promise<unknown>;
}

/** Resolves with `ok` if the call has done what it does without a fault, or else with what it has returned. */
type Call = () => Promise<string>;

export interface Row {
  /** The function or method, such as `Redlock.acquire`. */
  readonly api: string;
  readonly variant?: string;
  readonly outcomes: expected.Outcomes;
  /** Runs before the fault, and returns the call that meets it. */
  prepare(process: Process): Call | Promise<Call>;
}

const ok = async (call: Promise<unknown>) => call.then(() => "ok");

async function gives<Value>(
  wanted: unknown,
  call: Promise<Value>,
  read = (value: Value): unknown => value,
) {
  const result = read(await call);
  return result === wanted ? "ok" : String(result);
}

const runs = (call: Promise<{ ran: boolean }>) => gives(true, call, ({ ran }) => ran);

const work = () => 1;

/** Starts a call, and returns once its work runs. The returned function lets that work end `ms` later. */
async function startWork(
  { sleep }: Process,
  ms: number,
  start: (work: () => Promise<number>) => Promise<unknown>,
): Promise<Call> {
  const started = Promise.withResolvers<void>();
  const fault = Promise.withResolvers<void>();
  const call = start(async () => {
    started.resolve();
    await fault.promise;
    if (ms > 0) await sleep(ms);
    return 1;
  });
  await Promise.race([started.promise, call]);
  return () => {
    fault.resolve();
    return ok(call);
  };
}

/** The four calls that every kind of lock has. */
interface Lock {
  acquire(options?: CallOptions): Promise<Lease>;
  tryAcquire(): Promise<Lease | null>;
  using(work: () => unknown): Promise<unknown>;
  tryUsing(work: () => unknown): Promise<{ ran: boolean }>;
}

function plainLock(redlock: Redlock, resource: string | string[], own: CallOptions = {}): Lock {
  return {
    acquire: (options) => redlock.acquire(resource, { ...own, ...options }),
    tryAcquire: () => redlock.tryAcquire(resource, own),
    using: (work) => redlock.using(resource, own, work),
    tryUsing: (work) => redlock.tryUsing(resource, own, work),
  };
}

const semaphore = ({ redlock, name }: Process) => new Semaphore(redlock, name, 2);
const readWriteLock = ({ redlock, name }: Process) => new ReadWriteLock(redlock, name);

const KINDS: [kind: string, owner: string, create: (process: Process) => Lock][] = [
  ["lock", "Redlock", ({ redlock, name }) => plainLock(redlock, name)],
  ["fenced lock", "Redlock", ({ redlock, name }) => plainLock(redlock, name, { fencing: true })],
  ["two resources", "Redlock", ({ redlock, name }) => plainLock(redlock, [name, `${name} 2`])],
  ["permit", "NamedLock", semaphore],
  ["reader", "NamedLock", (process) => readWriteLock(process).read],
  ["writer", "NamedLock", (process) => readWriteLock(process).write],
];

function listRowsOfKind([kind, owner, create]: (typeof KINDS)[number]): Row[] {
  const onLease = (call: (lease: Lease) => Promise<string>) => async (process: Process) => {
    const lease = await create(process).acquire();
    return () => call(lease);
  };
  const rows: Row[] = [
    {
      api: `${owner}.acquire`,
      outcomes: expected.WAITING_CALL,
      prepare: (process) => () => ok(create(process).acquire()),
    },
    ...[0, 700].map((waitMs) => ({
      api: `${owner}.acquire`,
      variant: `waitMs: ${waitMs}`,
      outcomes: waitMs ? expected.SHORT_WAIT : expected.NO_WAIT,
      prepare: (process: Process) => () => ok(create(process).acquire({ waitMs })),
    })),
    {
      api: `${owner}.using`,
      outcomes: expected.WAITING_CALL,
      prepare: (process) => () => ok(create(process).using(work)),
    },
    {
      api: `${owner}.using`,
      variant: "during long work",
      outcomes: expected.LONG_WORK,
      prepare: (process) =>
        startWork(process, expected.LONG_WORK_MS, (work) => create(process).using(work)),
    },
    {
      api: `${owner}.tryAcquire`,
      outcomes: expected.TRY,
      prepare: (process) => () => gives(true, create(process).tryAcquire(), Boolean),
    },
    {
      api: `${owner}.tryUsing`,
      outcomes: expected.TRY,
      prepare: (process) => () => runs(create(process).tryUsing(work)),
    },
    {
      api: "Lease.extend",
      outcomes: expected.ONE_COMMAND,
      prepare: onLease((lease) => ok(lease.extend())),
    },
    {
      api: "Lease.release",
      outcomes: kind === "reader" ? expected.READER_RELEASE : expected.RELEASE,
      prepare: onLease((lease) => gives("released", lease.release())),
    },
    {
      api: "Lease.asyncDispose",
      outcomes: expected.DISPOSAL,
      prepare: onLease((lease) => ok(Promise.resolve(lease[Symbol.asyncDispose]()))),
    },
    {
      api: "Redlock.restore",
      outcomes: expected.ONE_COMMAND,
      async prepare(process) {
        const handle = (await create(process).acquire()).handOver();
        return () => ok(process.redlock.restore(handle));
      },
    },
  ];
  return rows
    .filter(({ api }) => api !== "Redlock.restore" || kind !== "reader")
    .map((row) => ({ ...row, variant: row.variant ? `${kind}, ${row.variant}` : kind }));
}

/** Prepares a call that needs a held lock. */
const whileHeld =
  (
    create: (process: Process) => Pick<Lock, "acquire">,
    call: (process: Process) => Promise<string>,
  ) =>
  async (process: Process) => {
    const lease = await create(process).acquire();
    // A lease that is garbage-collected is no longer extended.
    return () => call(process).finally(() => lease);
  };

const lock = ({ redlock, name }: Process) => plainLock(redlock, name);
const writer = (process: Process) => readWriteLock(process).write;

const OPERATOR_ROWS: Row[] = [
  {
    api: "Redlock.inspect",
    outcomes: expected.INSPECTION,
    prepare: whileHeld(lock, ({ redlock, name }) =>
      gives("held", redlock.inspect(name), ({ verdict }) => verdict),
    ),
  },
  {
    api: "Semaphore.inspect",
    outcomes: expected.INSPECTION,
    prepare: whileHeld(semaphore, (process) =>
      gives("held", semaphore(process).inspect(), ({ permits }) =>
        permits.map(({ verdict }) => verdict).find((verdict) => verdict !== "free"),
      ),
    ),
  },
  {
    api: "ReadWriteLock.inspect",
    outcomes: expected.INSPECTION,
    prepare: whileHeld(writer, (process) =>
      gives("held", readWriteLock(process).inspect(), ({ verdict }) => verdict),
    ),
  },
  {
    api: "Redlock.forceRelease",
    outcomes: expected.FORCED_RELEASE,
    prepare: whileHeld(lock, ({ redlock, name }) => gives("released", redlock.forceRelease(name))),
  },
  {
    api: "Semaphore.forceRelease",
    outcomes: expected.FORCED_RELEASE,
    prepare: whileHeld(semaphore, (process) =>
      gives("released", semaphore(process).forceRelease()),
    ),
  },
  {
    api: "ReadWriteLock.forceRelease",
    outcomes: expected.FORCED_RELEASE,
    prepare: whileHeld(writer, (process) =>
      gives("released", readWriteLock(process).forceRelease()),
    ),
  },
  {
    api: "Redlock.trustNodes",
    outcomes: expected.TRUST,
    prepare:
      ({ redlock }) =>
      () =>
        ok(redlock.trustNodes()),
  },
  {
    api: "Redlock.close",
    outcomes: expected.CLOSE,
    prepare: whileHeld(lock, ({ redlock }) => ok(redlock.close())),
  },
  {
    api: "Redlock.asyncDispose",
    outcomes: expected.CLOSE,
    prepare: whileHeld(lock, ({ redlock }) => ok(Promise.resolve(redlock[Symbol.asyncDispose]()))),
  },
];

const KEEP = { keepMs: 60_000 };

const afterOnce = (call: (process: Process) => Promise<string>) => async (process: Process) => {
  await once(process.redlock, process.name, KEEP, work);
  return () => call(process);
};

const ONCE_ROWS: Row[] = [
  {
    api: "once",
    outcomes: expected.WAITING_CALL,
    prepare:
      ({ redlock, name }) =>
      () =>
        runs(once(redlock, name, KEEP, work)),
  },
  {
    api: "once",
    variant: "waitMs: 0",
    outcomes: expected.NO_WAIT,
    prepare:
      ({ redlock, name }) =>
      () =>
        runs(once(redlock, name, { ...KEEP, waitMs: 0 }, work)),
  },
  {
    api: "once",
    variant: "with a stored result",
    outcomes: expected.STORED_RESULT,
    prepare: afterOnce(({ redlock, name }) =>
      gives("found", once(redlock, name, KEEP, work), ({ ran }) => (ran ? "ran again" : "found")),
    ),
  },
  {
    api: "once",
    variant: "when its work returns",
    outcomes: expected.STORE,
    prepare: (process) =>
      startWork(process, 0, (work) => once(process.redlock, process.name, KEEP, work)),
  },
  {
    api: "forget",
    outcomes: expected.WAITING_CALL,
    prepare: afterOnce(({ redlock, name }) => ok(forget(redlock, name))),
  },
];

const ANN = { owner: "ann", ttlMs: 10_000 };

const whileOwned = (call: (process: Process) => Promise<string>) => async (process: Process) => {
  await tryAcquireOrExtendByOwner(process.redlock, process.name, ANN);
  return () => call(process);
};

const takeByOwner = ({ redlock, name }: Process) =>
  gives(true, tryAcquireOrExtendByOwner(redlock, name, ANN));

const OWNER_ROWS: Row[] = [
  {
    api: "tryAcquireOrExtendByOwner",
    outcomes: expected.TRY,
    prepare: (process) => () => takeByOwner(process),
  },
  {
    api: "tryAcquireOrExtendByOwner",
    variant: "with its own lock",
    outcomes: expected.TRY,
    prepare: whileOwned(takeByOwner),
  },
  {
    api: "extendByOwner",
    outcomes: expected.ONE_COMMAND,
    prepare: whileOwned(({ redlock, name }) => gives(true, extendByOwner(redlock, name, ANN))),
  },
  {
    api: "releaseByOwner",
    outcomes: expected.RELEASE_BY_OWNER,
    prepare: whileOwned(({ redlock, name }) =>
      gives("released", releaseByOwner(redlock, name, ANN)),
    ),
  },
];

const ELECTIONS = {
  Election: ({ redlock, name }: Process) => new Election(redlock, name),
  CounterElection: ({ node, name, clock, random }: Process) =>
    new CounterElection(node, name, { clock, random }),
};

const ELECTION_ROWS = Object.entries(ELECTIONS).flatMap(([owner, create]): Row[] => [
  {
    api: `${owner}.run`,
    outcomes: owner === "Election" ? expected.CAMPAIGN : expected.COUNTER_CAMPAIGN,
    prepare: (process) => () => ok(create(process).run(work, { once: true })),
  },
  {
    api: `${owner}.run`,
    variant: "during long work",
    outcomes: expected.LONG_WORK,
    prepare: (process) =>
      startWork(process, expected.LONG_WORK_MS, (work) =>
        create(process).run(work, { once: true }),
      ),
  },
  {
    api: `${owner}.leader`,
    outcomes: owner === "Election" ? expected.ONE_COMMAND : expected.COUNTER_LEADER,
    prepare: (process) => () => gives(null, create(process).leader()),
  },
]);

const OTHER_ROWS: Row[] = [
  {
    api: "runScheduled",
    outcomes: expected.WAITING_CALL,
    prepare:
      ({ redlock, name }) =>
      () =>
        runs(runScheduled(redlock, name, "today", work)),
  },
  {
    api: "reentrant.using",
    outcomes: expected.WAITING_CALL,
    prepare:
      ({ redlock, name }) =>
      () =>
        ok(reentrant(redlock).using(name, work)),
  },
  {
    api: "reentrant.tryUsing",
    outcomes: expected.TRY,
    prepare:
      ({ redlock, name }) =>
      () =>
        runs(reentrant(redlock).tryUsing(name, work)),
  },
];

/** The rows of the table: every public call that talks to Redis, on every kind of lock. */
export const ROWS: readonly Row[] = [
  ...KINDS.flatMap(listRowsOfKind),
  ...OPERATOR_ROWS,
  ...ONCE_ROWS,
  ...OWNER_ROWS,
  ...ELECTION_ROWS,
  ...OTHER_ROWS,
];

export const nameRow = ({ api, variant }: Row): string => (variant ? `${api} (${variant})` : api);

/** All calls have the default options, but `trustNodes` needs a guard. */
export const chooseOptions = ({ api }: Row) =>
  api === "Redlock.trustNodes" ? { restartGuard: { maxTtlMs: 10_000 } } : {};

/** Resolves with `ok`, with what the call has returned instead, or with the code of its error. */
export const readOutcome = (call: Call): Promise<string> =>
  call().catch((error) => error.code ?? String(error));
