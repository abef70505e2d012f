import { isRedlockError, type Redlock } from "@redlatch/core";
import type { ConformanceCase, ConformanceContext } from "../case.ts";
import { createRedlock } from "../create-redlock.ts";
import { evaluated, sendAndRead } from "../exchange.ts";
import { expectSame, expectSoon, expectThat } from "../expectation.ts";
import { uniqueName } from "../names.ts";
import { settled } from "./aborting.ts";

/** So much longer than the vote's time limit that a busy machine notices the silence before it ends. */
const longSilenceMs = 2_000;
/** Shorter than the time that some drivers give a command. */
const shortSilenceMs = 700;
const nodeTimeoutMs = 150;
const ttlMs = 5_000;

type Silence = NonNullable<ConformanceContext["silence"]>;

const silencer = (context: ConformanceContext | undefined): Silence => {
  if (context?.silence) return context.silence;
  throw new Error(
    "this case needs { silence }, a way to make the server answer nothing for a while",
  );
};

async function voteInSilence(redlock: Redlock, resource: string, silence: Silence) {
  const silentUntilMs = performance.now() + longSilenceMs;
  await silence(longSilenceMs);
  const startedMs = performance.now();
  const outcome: unknown = await redlock.acquire(resource, { waitMs: 0 }).then(
    (lease) => lease.release().then(() => "a lease"),
    (error) => (isRedlockError(error) ? error.code : error),
  );
  const endedMs = performance.now();
  return { outcome, tookMs: endedMs - startedMs, hasOutlastedSilence: endedMs >= silentUntilMs };
}

async function waitForServer(redlock: Redlock): Promise<void> {
  const lease = await redlock.acquire(uniqueName(), { retryDelayMs: 20, waitMs: 6_000 });
  await lease.release();
}

export const silentServerCases: readonly ConformanceCase[] = [
  {
    name: "is a failed vote in time while its server is silent, and leaves no key afterwards",
    async run(node, context) {
      const silence = silencer(context);
      const resource = uniqueName();
      const redlock = createRedlock(node, { ttlMs, nodeTimeoutMs });
      try {
        await redlock.using(uniqueName(), () => {});
        let vote = await voteInSilence(redlock, resource, silence);
        // This process may have stalled. If the driver has caused the delay, it does so again.
        if (vote.hasOutlastedSilence) {
          await waitForServer(redlock);
          vote = await voteInSilence(redlock, resource, silence);
        }
        const { outcome, tookMs } = vote;
        expectSame(`${node.name}: acquire in silence`, outcome, "QUORUM_UNREACHABLE");
        expectThat(tookMs < longSilenceMs, `${node.name}: the vote failed after ${tookMs} ms only`);
        // When the silence ends, earlier commands may be executed. Their locks are released again.
        await waitForServer(redlock);
        const left = () => sendAndRead(node, ["EXISTS", `lock:${resource}`]);
        await expectSoon(`${node.name}: no key is left`, ttlMs / 2, async () => !+(await left()));
      } finally {
        await redlock.close();
      }
    },
  },
  {
    name: "never answers in its server's place where the signal aborts in a silence",
    async run(node, context) {
      const silence = silencer(context);
      const key = uniqueName();
      await evaluated(node, "return ARGV[1]", key, "warm");
      await silence(shortSilenceMs);
      const controllers = Array.from({ length: 5 }, () => new AbortController());
      const aborted = controllers.map(({ signal }, index) =>
        settled(node, ["EVAL", "return ARGV[1]", "1", key, `n${index}`], key, signal),
      );
      for (const controller of controllers) controller.abort("OK");
      const later = Array.from({ length: 5 }, (_, index) =>
        evaluated(node, "return ARGV[1]", key, `m${index}`),
      );
      const [outcomes, replies] = await Promise.all([Promise.all(aborted), Promise.all(later)]);
      outcomes.forEach((outcome, index) => {
        if (!outcome) return;
        expectSame(`${node.name}: an aborted command's reply`, outcome.text, `n${index}`);
      });
      replies.forEach((reply, index) => {
        expectSame(`${node.name}: a command behind aborted ones`, reply, `m${index}`);
      });
    },
  },
];
