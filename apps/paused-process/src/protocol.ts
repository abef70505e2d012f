/** The settings of a writer, which are its argument. */
export interface WriterSettings {
  readonly lockUrls: readonly string[];
  readonly dataUrl: string;
  readonly ttlMs: number;
  readonly amount: number;
  /** Whether the account checks the token. */
  readonly isFenced: boolean;
  /** Whether the process is suspended between its last check and its first write. */
  readonly standsStill: boolean;
}

/** The events of a writer, one JSON value in each line. */
export type WriterEvent =
  /** When it got the lock and when its lease ends, in milliseconds since the epoch. */
  | {
      readonly does: "locks";
      readonly token: number;
      readonly atMs: number;
      readonly untilMs: number;
    }
  | { readonly does: "reads" | "writes"; readonly balance: number }
  | { readonly does: "stops" | "learns of the loss" }
  | { readonly does: "is refused"; readonly message: string };
