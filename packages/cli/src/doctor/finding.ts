import type { Server } from "./server.ts";

/** Something that is wrong with a server. With the level `ok`, a drawback that admits no second holder. */
export interface Problem {
  readonly level: "ok" | "warning" | "error";
  /** What is wrong, and what to do about it. */
  readonly message: string;
}

/** The result of one check of one server. It is unknown if the server does not permit the question. */
export interface Finding {
  readonly check: string;
  readonly node: string;
  readonly level: "unknown" | Problem["level"];
  readonly message?: string;
}

/** Examines one server. Throws if the server does not permit that. */
export type Check = (server: Server) => Promise<Problem | undefined>;

export const note = (message: string): Problem => ({ level: "ok", message });
export const warning = (message: string): Problem => ({ level: "warning", message });
export const error = (message: string): Problem => ({ level: "error", message });
