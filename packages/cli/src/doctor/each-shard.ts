import type { Check, Problem } from "./finding.ts";
import type { Server } from "./server.ts";

const WORST_FIRST: readonly Problem["level"][] = ["error", "warning", "ok"];

/** Lets a check of a server's settings examine every master of a Cluster. */
export const onEachShard =
  (check: Check): Check =>
  async (server) => {
    const shards = await server.findShards();
    return shards[0] === server ? check(server) : checkShards(shards, check);
  };

/** Reports the worst problem of a Cluster's masters, with the names of those that have it. */
export async function checkShards(
  shards: readonly Server[],
  check: Check,
): Promise<Problem | undefined> {
  const results = await Promise.allSettled(shards.map(check));
  const problems = results.map((result) =>
    result.status === "fulfilled" ? result.value : undefined,
  );
  const [worst] = WORST_FIRST.flatMap((level) =>
    problems.filter((problem) => problem?.level === level),
  );
  // The check cannot pass unless it has run on all masters.
  const failure = results.find((result) => result.status === "rejected");
  if (failure && (!worst || worst.level === "ok")) throw failure.reason;
  if (!worst) return undefined;
  const names = shards
    .filter((_, index) => problems[index]?.message === worst.message)
    .map(({ node }) => node.name);
  return { ...worst, message: `${describeMasters(names, shards.length)} ${worst.message}` };
}

function describeMasters(names: readonly string[], total: number): string {
  if (names.length === 1) return `its master ${names[0]}`;
  if (names.length === total) return "each of its masters";
  return `each of its masters ${names.join(", ")}`;
}
