/** The sizes of all scenarios. */
export interface Sizes {
  /** How many disturbed trials may be repeated, as a share of the planned trials. This bounds the time of a run. */
  readonly repeatShare: number;
  readonly contention: {
    readonly processes: number;
    /** The number of tasks in each process. */
    readonly waiters: number;
    readonly holdMs: number;
    /** After this time a call gives up. */
    readonly waitMs: number;
    readonly rounds: number;
    readonly sliceMs: number;
  };
  readonly faults: {
    /** With fewer processes than subjects, the subjects share them. */
    readonly maxProcesses: number;
    readonly rounds: number;
    readonly warmUpMs: number;
    readonly sliceMs: number;
    /** How long to wait for the first answer. */
    readonly limitMs: number;
  };
  readonly handOver: {
    readonly rounds: number;
    /** The number of hand-overs in a trial. */
    readonly handOvers: number;
    /** The shortest hold. The longest is twice as long. */
    readonly holdMs: number;
  };
  readonly usage: {
    readonly maxProcesses: number;
    readonly rounds: number;
    /** For each subject and setting. */
    readonly warmUpMs: number;
    readonly sliceMs: number;
  };
  readonly safety: {
    readonly nodes: readonly number[];
    readonly rounds: number;
    /** Acquisitions for each round and setting of the options. */
    readonly cycles: number;
  };
  readonly replicas: { readonly rounds: number; readonly sliceMs: number };
  readonly scaleLeases: {
    readonly locks: number;
    readonly servers: number;
    /** Only libraries whose name contains one of these words are measured. By default all are. */
    readonly libraries?: readonly string[];
    /** Over how many extension periods the locks are acquired, if that happens evenly. */
    readonly spreadPeriods: number;
    readonly warmUpMs: number;
    /** For how long the costs are measured, at least. */
    readonly watchMs: number;
    /** That time is rounded up to a multiple of this many periods. Only whole ones count all locks equally often. */
    readonly stepPeriods: number;
    /** Whether all trials run in one process, which saves time and spoils the figures. */
    readonly sharesProcess: boolean;
  };
  readonly stall: {
    readonly locks: number;
    /** Over how many extension periods the locks are acquired. */
    readonly spreadPeriods: number;
    readonly stallMs: number;
    /** How long the libraries get to report their losses. */
    readonly afterMs: number;
  };
  readonly deadServer: Pick<
    Sizes["scaleLeases"],
    "locks" | "warmUpMs" | "watchMs" | "stepPeriods" | "sharesProcess"
  >;
  readonly elections: {
    readonly shards: readonly number[];
    readonly holdMs: number;
    /** After this time, elections that began together have settled. */
    readonly settleMs: number;
  };
}

export const full: Sizes = {
  repeatShare: 0.2,
  contention: { processes: 8, waiters: 2, holdMs: 20, waitMs: 2_000, rounds: 3, sliceMs: 4_000 },
  faults: { maxProcesses: 32, rounds: 3, warmUpMs: 500, sliceMs: 1_000, limitMs: 22_000 },
  handOver: { rounds: 3, handOvers: 7, holdMs: 60 },
  usage: { maxProcesses: 32, rounds: 5, warmUpMs: 700, sliceMs: 300 },
  safety: { nodes: [1, 3, 5], rounds: 7, cycles: 500 },
  replicas: { rounds: 7, sliceMs: 500 },
  scaleLeases: {
    locks: 10_000,
    servers: 1,
    spreadPeriods: 1,
    warmUpMs: 11_000,
    watchMs: 15_000,
    stepPeriods: 1,
    sharesProcess: false,
  },
  stall: { locks: 1_000, spreadPeriods: 1, stallMs: 3_000, afterMs: 3_000 },
  deadServer: {
    locks: 10_000,
    warmUpMs: 11_000,
    watchMs: 15_000,
    stepPeriods: 1,
    sharesProcess: false,
  },
  elections: { shards: [100, 1_000], holdMs: 15_000, settleMs: 3_000 },
};

/** Just enough to fill every table. The tests use these sizes, too. */
export const quick: Sizes = {
  repeatShare: 0,
  contention: { processes: 2, waiters: 1, holdMs: 5, waitMs: 200, rounds: 1, sliceMs: 60 },
  faults: { maxProcesses: 1, rounds: 1, warmUpMs: 5, sliceMs: 50, limitMs: 1_000 },
  handOver: { rounds: 1, handOvers: 1, holdMs: 5 },
  usage: { maxProcesses: 1, rounds: 1, warmUpMs: 1, sliceMs: 5 },
  safety: { nodes: [1, 5], rounds: 1, cycles: 10 },
  replicas: { rounds: 1, sliceMs: 10 },
  scaleLeases: {
    locks: 10,
    servers: 1,
    spreadPeriods: 0.01,
    warmUpMs: 0,
    watchMs: 10,
    stepPeriods: 0.001,
    sharesProcess: true,
  },
  stall: { locks: 10, spreadPeriods: 0.001, stallMs: 10, afterMs: 10 },
  deadServer: { locks: 10, warmUpMs: 0, watchMs: 10, stepPeriods: 0.001, sharesProcess: true },
  elections: { shards: [3], holdMs: 50, settleMs: 50 },
};
