/**
 * Counts work in progress, so that `close` can wait for it. Does not store the promises, because they would stay in
 * memory until the next full garbage collection. The price is that `close` also waits for releases that begin after it
 * was called. Their timeouts limit that wait.
 */
export class WaitGroup {
  #count = 0;
  #waiters: (() => void)[] = [];

  get size(): number {
    return this.#count;
  }

  add(): void {
    this.#count++;
  }

  done(): void {
    this.#count--;
    if (this.#count === 0) for (const resolve of this.#waiters.splice(0)) resolve();
  }

  /**
   * Counts `work` until it settles, however it does. Await the result, not `work`: engines add the caller to the stack
   * of an error only if each promise on the way is awaited once.
   */
  async track<Value>(work: Promise<Value>): Promise<Value> {
    this.add();
    try {
      return await work;
    } finally {
      this.done();
    }
  }

  /** Resolves when no work is in progress. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#count === 0) resolve();
      else this.#waiters.push(resolve);
    });
  }
}
