/**
 * Turns a property into a getter and a setter, which `console.log` and the report of an uncaught error do not call. JSON,
 * copies and comparisons see it as before. Leaves a frozen object as it is.
 */
export function hideFromLogs(owner: object, name: string): void {
  const property = Object.getOwnPropertyDescriptor(owner, name);
  if (!property?.writable) return;
  let { value } = property;
  Reflect.defineProperty(owner, name, {
    get: () => value,
    set: (next) => {
      value = next;
    },
  });
}
