/** The fencing tokens of a paused process and of its successor. They are as large as real ones. */
export const OLD = 1_796_000_000_000_033;
export const NEW = 1_796_000_000_000_034;

/** The error that refuses the paused process. */
export const stale = { code: "STALE_TOKEN", token: OLD };
