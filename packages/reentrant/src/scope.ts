/** The work of one call. */
export class Scope {
  /** The scopes that have lent it a resource. They cannot end before it. */
  readonly lenders: readonly Scope[];
  #isRunning = true;

  constructor(lenders: readonly Scope[]) {
    this.lenders = lenders;
  }

  /** False as soon as the work has ended, although the call may still wait for its nested calls. */
  get isRunning(): boolean {
    return this.#isRunning;
  }

  end(): void {
    this.#isRunning = false;
  }
}

/** Whether `lender` is waiting for one of these scopes to end, directly or through other nested calls. */
export function waitsForAny(lender: Scope, scopes: readonly Scope[]): boolean {
  const waiting = new Set(scopes);
  // The loop also visits the scopes that it adds.
  for (const scope of waiting) for (const next of scope.lenders) waiting.add(next);
  return waiting.has(lender);
}
