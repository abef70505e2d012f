// Types for the used parts of libraries that have no types, or whose types TypeScript does not find.

declare module "redlock" {
  interface Settings {
    readonly retryCount: number;
    readonly retryDelay: number;
    readonly retryJitter: number;
  }
  export default class Redlock {
    constructor(clients: readonly unknown[], settings: Partial<Settings>);
    acquire(resources: string[], ttlMs: number): Promise<{ release(): Promise<unknown> }>;
    using(
      resources: string[],
      ttlMs: number,
      work: (signal: AbortSignal) => Promise<void>,
    ): Promise<void>;
    on(event: "error", listener: () => void): unknown;
  }
}

declare module "redlock4" {
  interface Options {
    readonly retryCount: number;
    readonly retryDelay: number;
    readonly retryJitter: number;
  }
  export default class Redlock {
    constructor(clients: readonly unknown[], options: Partial<Options>);
    lock(resource: string, ttlMs: number): PromiseLike<{ unlock(): PromiseLike<unknown> }>;
    on(event: "clientError", listener: () => void): unknown;
  }
}
