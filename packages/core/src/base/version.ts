/** The version of all packages of Redlatch. `pnpm release:version` writes it. */
export const VERSION = "0.11.0";

/**
 * Refuses an object that another version has created. Internal members change between versions, and a
 * missing one could change behaviour without any error.
 *
 * @param name - What the user calls the object.
 * @param version - Undefined if the object is too old to say.
 */
export function checkVersion(name: string, version: string | undefined): void {
  if (version === VERSION) return;
  const other = version === undefined ? "an earlier version" : `version ${version}`;
  throw new TypeError(
    `this ${name} comes from ${other} of Redlatch, but version ${VERSION} is using it: install a single version ("npm ls @redlatch/core" lists them), or give each version its own Redlock`,
  );
}
