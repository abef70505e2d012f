type Defer = (call: () => void) => void;

const inMicrotask: Defer = (call) => queueMicrotask(call);

const readNextTick = (): Defer =>
  (globalThis as { process?: { nextTick?: Defer } }).process?.nextTick ?? inMicrotask;

/** The fake timers of Jest, Vitest and Sinon put their clock on each function that they replace. */
const isFake = (defer: Defer): boolean => "clock" in defer;

export const isNextTickFaked = (): boolean => isFake(readNextTick());

/** Kept, because a test may replace it with a fake that would delay commands. */
const atImport = readNextTick();

/** `process.nextTick`, or a microtask without it. Works if fake timers are on now, or were on during the import. */
export function nextTick(call: () => void): void {
  const present = readNextTick();
  // A promise is the last resort: it runs so early that fewer commands share a write or a WAIT.
  if (isFake(atImport) && isFake(present)) Promise.resolve().then(call);
  else if (atImport === present || isFake(atImport)) present(call);
  else if (isFake(present)) atImport(call);
  else callFirstOf([atImport, present], call);
}

/** Either may be a fake without a clock. */
function callFirstOf(defers: readonly Defer[], call: () => void): void {
  let wasCalled = false;
  const callOnce = (): void => {
    if (wasCalled) return;
    wasCalled = true;
    call();
  };
  for (const defer of defers) defer(callOnce);
}

/** Resolves when the current code has run, before any timer or I/O. With `process`, the promises that it settles have run, too. */
export const afterThisTick = (): Promise<void> => new Promise(nextTick);
