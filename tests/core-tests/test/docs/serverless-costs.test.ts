import { readFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { type Cost, measureCosts } from "../../tools/costs/measure-costs.ts";

let costs: Record<string, Cost>;
beforeAll(async () => {
  costs = await measureCosts();
});

it("the serverless guide has the requests and commands that `pnpm costs` measures", () => {
  const guide = readFileSync(
    new URL("../../../../docs/serverless/README.md", import.meta.url),
    "utf8",
  );
  const rows = guide.replace(/ +/g, " ").split("\n");
  for (const [title, { requests, commands }] of Object.entries(costs))
    expect(rows).toContain(`| ${title} | ${requests} | ${commands.toLocaleString("en")} |`);
});

it.each(["commands", "bytes"] as const)(
  "a permit of 1,000 costs about as many %s as one of 10",
  (unit) => {
    const cost = (permits: string) => costs[`a permit of ${permits}, half of them taken`]![unit];
    expect(cost("1,000") / cost("10")).toBeLessThan(1.2);
  },
);

it.each(["commands", "bytes"] as const)(
  "the %s of a refusal grow at most linearly with the permits",
  (unit) => {
    const cost = (permits: string) =>
      costs[`\`tryAcquire\` of a full semaphore of ${permits}`]![unit];
    expect(cost("1,000") / cost("100")).toBeLessThanOrEqual(10);
  },
);
