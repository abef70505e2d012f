/** The exit codes of all commands but `demo`. They are those of sysexits.h, which commands rarely use themselves. */
export const EXIT_CODES = {
  usage: 64,
  /** Too many servers timed out or failed. */
  noQuorum: 69,
  /** The lock was lost while the command ran. */
  lost: 70,
  /** Somebody else holds the lock. */
  held: 75,
  /** Other clients use other servers, so they could hold the same lock. */
  otherServers: 78,
  /** The command has reached `--max-time`. `timeout` uses the same code. */
  timedOut: 124,
  notExecutable: 126,
  notFound: 127,
} as const;
