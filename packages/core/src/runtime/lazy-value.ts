import { readTag } from "./read-tag.ts";

/** A kind of value that does its work only when somebody reads it, with the words for an error. */
export interface LazyKind {
  readonly name: string;
  /** The code that runs later. */
  readonly delayed: string;
  readonly advice: string;
}

const GENERATOR: LazyKind = {
  name: "a generator",
  delayed: "the generator's body",
  advice: "read the generator inside the work, for example with for await",
};

const OBSERVABLE: LazyKind = {
  name: "an Observable",
  delayed: "the code that runs when you subscribe",
  advice:
    "subscribe inside the work, for example with lastValueFrom(observable). If your caller needs an Observable, wrap the whole call in from()",
};

/**
 * A Subject, a store or a connectable Observable, as from `emit()` in NestJS, has one of these. It has the mark of an
 * Observable, but a subscription starts no work.
 */
const HOT_METHODS = ["next", "dispatch", "getState", "getSnapshot", "connect"];

/** Says whether `value` is a generator or an Observable, of any realm. Never throws. */
export function findLazyKind(value: unknown): LazyKind | undefined {
  // Other iterators can have the same methods as a generator, but not its tag.
  const tag = readTag(value);
  if (tag === "Generator" || tag === "AsyncGenerator") return GENERATOR;
  return isObservable(value) ? OBSERVABLE : undefined;
}

function isObservable(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  // RxJS marks its Observables with this symbol if a polyfill has defined it first, and otherwise with a string.
  const { observable } = Symbol as { observable?: symbol };
  try {
    const isMarked = "@@observable" in value || (observable !== undefined && observable in value);
    return isMarked && !HOT_METHODS.some((name) => name in value);
  } catch {
    // A Proxy has thrown.
    return false;
  }
}
