import { Redis } from "@upstash/redis/cloudflare";
import { once, Redlock, type RedlockError, type RedlockOptions } from "redlatch";
import { upstashNode } from "redlatch/upstash";
import { compute, freezeClocks, realNow } from "./frozen-clocks.ts";

interface Bindings {
  readonly DATABASE: { readonly url: string; readonly token: string };
  readonly SCENARIO: string;
  readonly COMPUTE_MS: number;
  readonly OPTIONS: RedlockOptions;
}

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** Where the computation takes place. A result of true means that the lock seemed to work. */
const SCENARIOS: Record<string, (redlock: Redlock, ms: number) => Promise<unknown>> = {
  "before tryUsing": async (redlock, ms) => {
    compute(ms);
    return (await redlock.tryUsing("report", () => {})).ran;
  },
  "before using": (redlock, ms) => {
    compute(ms);
    return redlock.using("report", () => true);
  },
  "before inspect": async (redlock, ms) => {
    compute(ms);
    return (await redlock.inspect("report")).verdict === "free";
  },
  "before and after acquire": async (redlock, ms) => {
    compute(ms);
    const askedMs = realNow();
    const lease = await redlock.acquire("report");
    const remainingMs = lease.remainingMs();
    compute(ms);
    return { lastsMs: lease.deadline - askedMs, elapsedMs: remainingMs - lease.remainingMs() };
  },
  "before extend": (redlock, ms) =>
    redlock.using("report", async (lease) => {
      compute(ms);
      await lease.extend();
      return lease.isHeld();
    }),
  "before a timer and isHeld": (redlock, ms) =>
    redlock.using("report", async (lease) => {
      compute(ms);
      await pause(0);
      return lease.isHeld();
    }),
  "while an extension is due": (redlock, ms) =>
    redlock.using("report", async (lease) => {
      const { deadline } = lease;
      // The extension is due after a third of the TTL.
      await pause(lease.remainingMs() * 0.3);
      compute(ms);
      while (lease.isHeld() && lease.deadline === deadline) await pause(100);
      return lease.isHeld();
    }),
  "inside tryUsing": async (redlock, ms) =>
    (await redlock.tryUsing("report", () => compute(ms))).ran,
  "inside once": async (redlock, ms) =>
    (await once(redlock, "report", { keepMs: 60_000 }, () => compute(ms))).ran,
};

/** Runs one scenario with Cloudflare's clocks, and responds with its result or error code, and the warnings. */
export default {
  async fetch(_request, { DATABASE, SCENARIO, COMPUTE_MS, OPTIONS }): Promise<Response> {
    const warnings: string[] = [];
    console.warn = (text) => warnings.push(text);
    freezeClocks();
    const nodes = [upstashNode(new Redis(DATABASE))];
    const redlock = new Redlock(nodes, OPTIONS);
    const result = await SCENARIOS[SCENARIO]!(redlock, COMPUTE_MS).catch(
      (error: RedlockError) => error.code,
    );
    return Response.json({ result, warnings });
  },
} satisfies ExportedHandler<Bindings>;
