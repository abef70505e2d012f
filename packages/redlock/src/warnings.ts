import { formatValue } from "@redlatch/core/internal";
import type { ServerList } from "@redlatch/drop-in";

/** Like `redlock`, we lock each letter of a string. So unrelated names exclude each other if they share a letter. */
export function warnOfString({ nodeGroup }: ServerList, resources: unknown): void {
  if (typeof resources !== "string" || resources.length < 2) return;
  const name = formatValue(resources);
  nodeGroup.warnings.print(
    "string",
    `redlock takes an array of resources, and locks each letter of the string ${name}: pass [${name}]`,
  );
}

/** Like `redlock`, `acquire` never calls a function, although its arguments look like those of `using`. */
export function warnOfIgnoredRoutine({ nodeGroup }: ServerList, lastArgument: unknown): void {
  if (typeof lastArgument !== "function") return;
  nodeGroup.warnings.print(
    "acquire",
    "acquire() ignores the function that you have passed, and resolves with a lock that you have to release. Only using runs a routine under a lock",
  );
}
