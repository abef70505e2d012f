import { fileURLToPath } from "node:url";
import { startServers } from "@redlatch/test-servers";
import type { Context, SQSBatchResponse, SQSEvent } from "aws-lambda";
import { expect, it, onTestFinished, vi } from "vitest";
import { disconnectClientsAfterAll } from "./disconnect-clients.ts";
import { runBlock } from "./run-block.ts";

disconnectClientsAfterAll();

type Handler = (event: SQSEvent, context: Context) => Promise<SQSBatchResponse>;

const RECIPE_TTL_MS = 15_000;

it("the AWS Lambda recipe does not wait for the keys on hung servers to expire, even if they are the majority", async () => {
  await using pool = await startServers(3);
  vi.stubEnv("REDIS_URLS", pool.servers.map(({ url }) => url).join(","));
  const log = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => {
    vi.unstubAllEnvs();
    log.mockRestore();
  });
  const { handler } = await runBlock<{ handler: Handler }>(
    "docs/serverless/aws-lambda.md",
    "lambda.ts",
    // Another test file writes the same block to the default folder, perhaps at the same time.
    fileURLToPath(new URL("../../.cache/docs/hung-server", import.meta.url)),
  );
  const render = async (...invoices: string[]) => {
    const Records = invoices.map((messageId) => ({ messageId, body: messageId }));
    const context = { getRemainingTimeInMillis: () => 30_000 } as Context;
    return (await handler({ Records } as SQSEvent, context)).batchItemFailures;
  };
  await expect.poll(() => render("connects")).toEqual([]);
  await pool.servers[2]!.hang();
  const startMs = performance.now();
  expect(await render("first", "second", "third")).toEqual([]);
  expect(performance.now() - startMs).toBeLessThan(RECIPE_TTL_MS / 3);

  using _errors = vi.spyOn(console, "error").mockReturnValue();
  await Promise.all([pool.servers[0]!.hang(), pool.servers[1]!.hang()]);
  const outageMs = performance.now();
  expect(await render("fourth")).toEqual([{ itemIdentifier: "fourth" }]);
  expect(performance.now() - outageMs).toBeLessThan(RECIPE_TTL_MS * 0.7);
});
