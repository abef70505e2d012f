import { type Lease, type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { resolveOptions, roundTimeoutMs } from "@redlatch/core/internal";
import { upstashNode } from "@redlatch/upstash";
import { Redis } from "@upstash/redis";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { heard } from "../memory/test-setup.ts";
import { readSection as readPageSection } from "../procedures/manual.ts";
import { readSection } from "./reference.ts";

type Option = keyof RedlockOptions;

/** The column "default" of the table of options. */
const documented = new Map(
  [...readSection("Options").matchAll(/^\| `(\w+)` +\| (.*?) +\|/gm)].map(([, name, cell]) => [
    name as Option,
    cell,
  ]),
);

/** Writes a value as the reference does. */
function format(value: unknown): string {
  if (value === undefined) return "none";
  if (typeof value === "number") return value.toLocaleString("en");
  return typeof value === "string" ? `\`"${value}"\`` : String(value);
}

/** The settings do not contain these defaults as one value. So these functions find out what the code does. */
const OBSERVED: Partial<Record<Option, () => string | Promise<string>>> = {
  async autoExtend() {
    const deployment = new Deployment(1);
    const redlock = deployment.redlock({ ttlMs: 1_000 });
    const outlastsTtl = (lease: Lease | null) =>
      deployment.sleep(2_000).then(() => lease!.isHeld());
    const ttlMs = 1_000;
    const restore = (options?: { ttlMs: number }) => (lease: Lease) =>
      redlock.restore(lease.handOver(), options);
    const extended = Promise.all([
      redlock.using("a", { ttlMs }, outlastsTtl),
      redlock.tryUsing("b", { ttlMs }, outlastsTtl).then((result) => result.ran && result.value),
      redlock.acquire("c").then(outlastsTtl),
      redlock.tryAcquire("d").then(outlastsTtl),
      redlock.acquire("h", { ttlMs }).then(restore()).then(outlastsTtl),
    ]);
    const expired = Promise.all([
      redlock.acquire("e").then(restore({ ttlMs })).then(outlastsTtl),
      redlock.acquire("f", { ttlMs }).then(outlastsTtl),
      redlock.tryAcquire("g", { ttlMs }).then(outlastsTtl),
    ]);
    expect(await deployment.run(Promise.all([extended, expired]))).toEqual([
      [true, true, true, true, true],
      [false, false, false],
    ]);
    return "true, except if you pass `ttlMs` to `acquire`, `tryAcquire` or `restore`";
  },

  async maxHoldMs() {
    const deployment = new Deployment(1);
    const { clock } = deployment;
    const lease = await deployment.run(deployment.redlock({ ttlMs: 600_000 }).acquire("a"));
    const aborted = new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
    await clock.runUntil(aborted, 7_200_000);
    return format(Math.round(clock.monotonicMs()));
  },

  async onLost() {
    const deployment = new Deployment(1);
    const call = deployment.redlock().using("a", () => {
      deployment.servers[0]!.restart();
      return "return";
    });
    return format(await deployment.run(call).catch(() => "throw"));
  },

  async onNodeListMismatch() {
    const deployment = new Deployment(3);
    await deployment.run(deployment.redlock().using("a", () => deployment.sleep(100)));
    const stranger = new Redlock(deployment.servers.slice(0, 1), { clock: deployment.clock });
    const mismatches = heard(stranger, "nodeListMismatch");
    const call = stranger.using("a", async () => {
      await deployment.sleep(100);
      return mismatches.length > 0 ? "warn" : "ignore";
    });
    return format(await deployment.run(call).catch(() => "refuse"));
  },

  nodeTimeoutMs() {
    const timeoutMs = (node: RedisNode, ttlMs: number) =>
      roundTimeoutMs([node], resolveOptions({ ttlMs }));
    const upstash = upstashNode(new Redis({ url: "http://127.0.0.1:1", token: "unused" }));
    const plain = new Deployment(1).servers[0]!;
    const ofUpstash = format(timeoutMs(upstash, 10_000));
    const divisor = 15_000 / timeoutMs(plain, 15_000);
    const [least, most] = [4_000, 3_600_000].map((ttlMs) => format(timeoutMs(plain, ttlMs)));
    return `the node's \`timeoutMs\` (${ofUpstash} for Upstash), or \`ttlMs\` / ${divisor}, between ${least} and ${most}`;
  },

  restartGuard() {
    const { restartGuard, maxPauseMs } = resolveOptions({});
    expect(restartGuard).toBeUndefined();
    expect(
      readPageSection("operations/restarts.md", "The pause after a restart or failover"),
    ).toContain(`at most ${maxPauseMs / 1_000} seconds`);
    return "a [pause](../operations/restarts.md#the-pause-after-a-restart-or-failover) after a restart or failover";
  },

  freeShare() {
    const [bare, mutex, usual] = ["", "mutex:", undefined].map(
      (keyPrefix) => resolveOptions({ keyPrefix }).freeShare,
    );
    expect(mutex).toBe(bare);
    return `${bare} if \`keyPrefix\` is \`""\` or \`"mutex:"\`, otherwise ${usual}`;
  },
};

/** The reference describes these in words, and the tests of the core check them. */
const OBJECTS: readonly Option[] = ["clock", "random"];

// `maxPauseMs` follows from `restartGuard`, and is not an option.
const { maxPauseMs: _, ...defaults } = resolveOptions({});
const options = (Object.keys(defaults) as Option[]).filter((name) => !OBJECTS.includes(name));

it.each(options)("the reference has the default of the option %s", async (name) => {
  const observe = OBSERVED[name];
  expect(documented.get(name)).toBe(observe ? await observe() : format(defaults[name]));
});

it("the reference says for how long `close` waits by default", async () => {
  const deployment = new Deployment(1, 0);
  const redlock = deployment.redlock();
  const { signal } = await deployment.run(
    new Promise<Lease>((resolve) => {
      void redlock.using("a", (lease) => {
        resolve(lease);
        return deployment.sleep(3_600_000);
      });
    }),
  );
  const startedMs = deployment.clock.now;
  const elapsedMs = () => Math.round(deployment.clock.now - startedMs);
  let graceMs = 0;
  signal.addEventListener("abort", () => {
    graceMs = elapsedMs();
  });
  await deployment.run(redlock.close({ drain: true }));
  const text = readSection("Methods of a Redlock").replace(/\s+/g, " ");
  expect(text).toContain(`a grace period of ${graceMs / 1_000} seconds`);
  expect(text).toContain(`at most ${elapsedMs() / 60_000} minutes in total`);
});
