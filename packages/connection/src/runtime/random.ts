/** Makes the name of a key unique. Jest's jsdom has no `crypto.randomUUID`. */
export const randomSuffix = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");
