type Resolve<Value> = (value: Value | PromiseLike<Value>) => void;

/** A promise, and the function that resolves it. The packages use ES2023, which lacks `Promise.withResolvers`. */
export function createDeferred<Value>(): readonly [
  promise: Promise<Value>,
  resolve: Resolve<Value>,
] {
  let resolve: Resolve<Value> = () => {};
  const promise = new Promise<Value>((settle) => {
    resolve = settle;
  });
  return [promise, resolve];
}
