import { fileURLToPath } from "node:url";

const path = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

export const repository = path("../../..");
export const here = path("..");
/** A project like a user's, with the packed packages and the drivers. */
export const consumer = path("../.cache/consumer");

/** The two builds, each with the folder in the test project whose programs import it. */
export const builds = [
  { name: "redlatch", folder: "." },
  { name: "@redlatch/*", folder: "scoped" },
] as const;
