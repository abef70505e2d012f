/** This many requests without a response show a stall. */
const MANY_UNANSWERED = 32;

/** A request that takes this long has met a stall. */
const SLOW_REQUEST_MS = 1_000;

/** After a slow request, retries keep coming for this long. Until then, a response does not end the stall. */
const RECOVERY_MS = 1_000;

export interface SentRequest {
  readonly sentMs: number;
}

/**
 * Recognises that a database has stalled. The number of open requests alone does not show that: a busy database has
 * many, too, and a request that hangs can stay open for minutes while later ones succeed.
 */
export class StallDetector {
  /** The open requests that were sent since the last response outside a stall. */
  readonly #unanswered = new Set<SentRequest>();
  #recoversUntilMs = 0;

  get isStalled(): boolean {
    return this.#unanswered.size >= MANY_UNANSWERED;
  }

  recordStart(): SentRequest {
    const request = { sentMs: performance.now() };
    this.#unanswered.add(request);
    return request;
  }

  /** A response or a network error shows that requests do not pile up. A request that we have aborted does not. */
  recordEnd(request: SentRequest, { isAborted }: { readonly isAborted: boolean }): void {
    const nowMs = performance.now();
    if (nowMs - request.sentMs >= SLOW_REQUEST_MS) this.#recoversUntilMs = nowMs + RECOVERY_MS;
    const endsStall = !isAborted && nowMs >= this.#recoversUntilMs;
    if (endsStall) this.#unanswered.clear();
    else this.#unanswered.delete(request);
  }
}
