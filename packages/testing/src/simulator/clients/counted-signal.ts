/** The reason with which simulated callers abort. */
export class CallerAborted extends Error {}

/** An AbortSignal that counts its listeners, to find those that are left behind. */
export class CountedSignal {
  readonly #controller = new AbortController();
  #listeners = 0;

  constructor() {
    const { signal } = this.#controller;
    const add = signal.addEventListener.bind(signal) as AbortSignal["addEventListener"];
    const remove = signal.removeEventListener.bind(signal) as AbortSignal["removeEventListener"];
    signal.addEventListener = (...args: Parameters<typeof add>): void => {
      this.#listeners++;
      add(...args);
    };
    signal.removeEventListener = (...args: Parameters<typeof remove>): void => {
      this.#listeners--;
      remove(...args);
    };
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get listeners(): number {
    return this.#listeners;
  }

  abort(): void {
    this.#controller.abort(new CallerAborted("the caller aborted"));
  }
}
