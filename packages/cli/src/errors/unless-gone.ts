/** Reads or signals a process. Returns undefined if that has just ended, or belongs to another user. */
export function unlessGone<Value>(access: () => Value): Value | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}
