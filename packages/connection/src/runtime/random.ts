/** Makes the name of a key unique. Browsers have `crypto.randomUUID` only in a secure context. */
export const randomSuffix = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");
