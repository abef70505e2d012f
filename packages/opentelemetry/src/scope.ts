/** The scope of all metrics and spans. `pnpm release:version` writes the version. */
export const SCOPE = "redlatch";
export const VERSION = "0.7.13";
