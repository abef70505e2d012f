import type { CycleSlice, CycleWish } from "../measure/cycles.ts";
import type { HoldingCost, HoldWish } from "../measure/held-locks.ts";
import type { WaiterSlice, WaiterWish } from "../measure/waiters.ts";
import type { Terms } from "../subject.ts";

/** What a worker process has to do with a subject. */
export type Order =
  | {
      readonly kind: "open";
      readonly subject: string;
      readonly urls: readonly string[];
      readonly terms: Terms;
    }
  | ({ readonly kind: "cycle"; readonly subject: string } & CycleWish)
  | ({ readonly kind: "contend"; readonly subject: string } & WaiterWish)
  | { readonly kind: "acquire"; readonly subject: string; readonly key: string }
  | { readonly kind: "release"; readonly subject: string }
  | ({ readonly kind: "hold"; readonly subject: string } & HoldWish)
  | { readonly kind: "watch"; readonly subject: string; readonly durationMs: number }
  | { readonly kind: "close"; readonly subject: string };

/** Times are milliseconds of the machine's monotonic clock, which is the same for all processes. */
export interface Answers {
  readonly open: null;
  readonly cycle: CycleSlice;
  readonly contend: WaiterSlice;
  /** When the lock was acquired. */
  readonly acquire: { readonly atMs: number };
  /** When the release was called. */
  readonly release: { readonly atMs: number };
  readonly hold: { readonly acquiredAfterMs: number };
  /** What the locks of `hold` cost. */
  readonly watch: HoldingCost;
  readonly close: null;
}

export interface OrderMessage {
  readonly id: number;
  readonly order: Order;
}

/** When a worker has loaded, it sends an answer without an order. */
export interface AnswerMessage {
  readonly id: number;
  readonly answer?: unknown;
  readonly error?: string;
}

export const READY = -1;
