/** With this many, a series of short tests waits for only a fifth of the time in which a server gets old enough. */
const SPARES = 4;

/**
 * Starts pools ahead of the tests that will need them, because a new server delays locks for about a second. The
 * watchdog ends those that no test has taken.
 */
export class SparePools<Pool> {
  readonly #byKind = new Map<string, Pool[]>();

  /** Returns the oldest pool of this kind, or a new one. A kind gets spares when it is asked for the second time. */
  async take(kind: string, start: () => Promise<Pool>): Promise<Pool> {
    const spares = this.#byKind.get(kind);
    if (!spares) {
      this.#byKind.set(kind, []);
      return start();
    }
    const spare = spares.shift();
    // The spares are awaited, too, so that nothing starts in the background of a test.
    const [pool] = await Promise.all([spare ?? start(), this.#refill(spares, start)]);
    return pool;
  }

  async #refill(spares: Pool[], start: () => Promise<Pool>): Promise<void> {
    while (spares.length < SPARES) spares.push(await start());
  }
}
