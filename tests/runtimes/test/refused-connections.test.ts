import { freePort } from "@redlatch/test-servers";
import { it } from "vitest";
import { runWorker } from "../src/worker.ts";

async function tryRefusingDatabase(options: object): Promise<unknown> {
  const rest = { url: `http://127.0.0.1:${await freePort()}`, token: "token" };
  const worker = { program: "refused-connections.mjs", driver: "upstash", nodejsCompat: false };
  return runWorker(worker, { server: { name: "refusing", rest }, options });
}

// workerd reports a refused connection as lost, so each further retry would cost requests in every outage.
it.concurrent("a Worker's tryUsing makes two attempts if its database refuses connections", async ({
  expect,
}) => {
  const result = await tryRefusingDatabase({ nodeTimeoutMs: 3_000 });
  expect(result).toMatchObject({ code: "QUORUM_UNREACHABLE", attempts: 2 });
});

it.concurrent("a Worker that waits four seconds for an outage sends more than 30 of the free plan's 50 requests", async ({
  expect,
}) => {
  expect(await tryRefusingDatabase({ outageWaitMs: 4_000 })).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    requests: expect.toSatisfy((requests) => requests > 30),
  });
});
