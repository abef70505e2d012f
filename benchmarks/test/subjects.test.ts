import { readFileSync } from "node:fs";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { NO_ANSWER, within } from "../src/measure/limit.ts";
import type { LossSignal } from "../src/subject.ts";
import { libraries, subjects } from "../src/subjects/index.ts";

const HELD_MS = 150;
/** A machine that is busy lets a process stand still for seconds. */
const LIMIT_MS = 20_000;

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(3);
});
afterAll(() => pool.stop());

describe.concurrent.each(subjects)("$name", (subject) => {
  const open = () => {
    const urls = pool.servers.slice(0, subject.maxNodes).map(({ url }) => url);
    return subject.open(urls, { ttlMs: 60_000, waitMs: LIMIT_MS, pollMs: 20 });
  };

  it("the second client gets the lock only after the first one has released it", async ({
    expect,
  }) => {
    const locker = await open();
    try {
      const key = `exclusion:${subject.name}`;
      const release = await locker.acquire(key);
      const second = locker.acquire(key);
      expect(await within(HELD_MS, second)).toBe(NO_ANSWER);
      await release();
      const releaseSecond = await within(LIMIT_MS, second);
      expect(releaseSecond).toBeTypeOf("function");
      if (releaseSecond !== NO_ANSWER) await releaseSecond();
    } finally {
      await locker.close();
    }
  });

  it("clients on other connections are excluded", async ({ expect }) => {
    const [one, other] = [await open(), await open()];
    try {
      const key = `connections:${subject.name}`;
      const release = await one.acquire(key);
      const second = other.acquire(key);
      expect(await within(HELD_MS, second)).toBe(NO_ANSWER);
      await release();
      await (await second)();
    } finally {
      await Promise.all([one.close(), other.close()]);
    }
  });
});

it.concurrent.for(libraries.filter(({ extensionPeriodMs }) => extensionPeriodMs))(
  "$name shows the benchmark that a held lock was lost",
  async (subject, { expect }) => {
    await using own = await startServers(1);
    // With a shorter TTL, redlock-universal extends without a pause.
    const locker = await subject.open(
      own.servers.map(({ url }) => url),
      { ttlMs: 1_500, waitMs: 1_000 },
    );
    try {
      const signal = await new Promise<LossSignal>((resolve, reject) => {
        // The work never ends.
        locker.using?.("held", (signal) => new Promise(() => resolve(signal))).catch(reject);
      });
      expect(signal.aborted).toBe(false);
      await own.servers[0]?.flush();
      await expect.poll(() => signal.aborted, { timeout: LIMIT_MS }).toBe(true);
    } finally {
      await locker.close();
    }
  },
);

it("the names of other libraries contain the versions that are installed", () => {
  const manifest = readFileSync(new URL("../package.json", import.meta.url), "utf8");
  const pinned = Object.entries<string>(JSON.parse(manifest).dependencies).map(([name, version]) =>
    version.startsWith("npm:") ? version.slice(4).replace("@", " ") : `${name} ${version}`,
  );
  for (const { name } of subjects.filter(({ kind }) => kind === "peer"))
    expect(pinned).toContain(name.replace(" on node-redis", ""));
});
