import { quorumSize } from "../base/tally.ts";

/** What one holder has stored. Times are those of this process' monotonic clock. */
export interface ResultRecord {
  readonly token: number;
  /** Empty if the result was forgotten. */
  readonly payload: string;
  /** When the result expires at the latest, and when its key does. */
  readonly untilMs: number;
  readonly goneMs: number;
}

/** The records that one call has seen. */
export class Records {
  readonly #byToken = new Map<number, { record: ResultRecord; readonly nodes: Set<string> }>();
  readonly #quorum: number;
  readonly askedMs: number;
  /** Called when an answer shows that a majority has stored a result. */
  onAgreed: ((result: ResultRecord) => void) | undefined;

  constructor(nodes: number, askedMs: number) {
    this.#quorum = quorumSize(nodes);
    this.askedMs = askedMs;
  }

  /** The record with the largest token. */
  get newest(): ResultRecord | undefined {
    return this.#byToken.get(Math.max(...this.#byToken.keys()))?.record;
  }

  /** A result that a majority has stored. Every later holder finds it. */
  get agreed(): ResultRecord | undefined {
    return this.#all.find((record) => this.isResult(record) && this.isOnMajority(record.token));
  }

  /** Whether any node has shown a result, even one that a newer record overrules. */
  get hasAnyResult(): boolean {
    return this.#all.some((record) => this.isResult(record));
  }

  /** When the last of their keys expires. */
  get goneMs(): number {
    return Math.max(...this.#all.map(({ goneMs }) => goneMs));
  }

  add(node: string, record: ResultRecord): void {
    const known = this.#byToken.getOrInsertComputed(record.token, () => ({
      record,
      nodes: new Set(),
    }));
    if (record.untilMs < known.record.untilMs) known.record = record;
    known.nodes.add(node);
    const { agreed } = this;
    if (agreed) this.onAgreed?.(agreed);
  }

  /** Whether the record has a result that had not expired when the call began. */
  isResult(record: Pick<ResultRecord, "payload" | "untilMs"> | undefined): boolean {
    return !!record?.payload && record.untilMs > this.askedMs;
  }

  isOnMajority(token: number): boolean {
    return (this.#byToken.get(token)?.nodes.size ?? 0) >= this.#quorum;
  }

  get #all(): readonly ResultRecord[] {
    return [...this.#byToken.values()].map(({ record }) => record);
  }
}
