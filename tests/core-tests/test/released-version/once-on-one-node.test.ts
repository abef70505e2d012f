import { pathToFileURL } from "node:url";
import * as current from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { useBuilds } from "./build.ts";
import { bothOrders, type Version, withNewest } from "./releases.ts";

const builds = useBuilds();

/** Where version 4 of the format keeps the tombstone of the key "a", once a result has replaced it. */
const TOMBSTONE_KEY = "result-00gd0:tombstone-044xi:lock:once:a";
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

async function start(deployment: Deployment, version: Version) {
  const core: typeof current =
    version === "current"
      ? current
      : await import(pathToFileURL(builds.program(version, "core")).href);
  const redlock = deployment.redlock({ ttlMs: 100, autoExtend: false }, undefined, core.Redlock);
  return {
    once: (keepMs: number, work: () => unknown) => core.once(redlock, "a", { keepMs }, work),
    forget: () => core.forget(redlock, "a"),
  };
}

// If the release added-once fills the key, it leaves no tombstone for a current runner.
// A runner of that release can store late work after a current `forget`, as the upgrade steps of 0.2.0 say.
it.each<[Version, Version, Version]>([
  ["current", "added-once", "current"],
  ["current", "current", "added-once"],
  // The filler moves the tombstone, and the runner finds it under its new key.
  ...bothOrders(withNewest("moved-tombstones")).map(
    ([runs, fills]): [Version, Version, Version] => [runs, fills, fills],
  ),
])(
  "on one node, late work of %s is not stored after %s has forgotten its key and %s has filled it",
  async (runs, forgets, fills) => {
    const deployment = new Deployment(1);
    const runner = await start(deployment, runs);
    const forgetter = await start(deployment, forgets);
    const filler = await start(deployment, fills);
    const late = runner.once(60_000, () => deployment.sleep(20_000).then(() => "old"));
    await deployment.clock.advance(200);
    await deployment.run(forgetter.forget());
    await deployment.run(filler.once(100, () => "short"));
    expect((await deployment.run(forgetter.once(100, () => "next"))).value).toBe("short");
    await deployment.clock.advance(200);
    expect((await deployment.run(forgetter.once(100, () => "next"))).value).toBe("next");

    await expect(deployment.run(late)).rejects.toMatchObject({ code: "RESULT_NOT_STORED" });
    expect((await deployment.run(runner.once(100, () => "new"))).value).toBe("new");
  },
);

it.each(bothOrders(withNewest("moved-tombstones")))(
  "on one node, a tombstone of %s keeps its token and its day under the key to which %s moves it",
  async (forgets, fills) => {
    const deployment = new Deployment(1);
    const server = deployment.servers[0]!;
    await deployment.run((await start(deployment, forgets)).forget());
    const [token] = String(await server.send(["GET", "result-00gd0:lock:once:a"])).split(" ");
    await deployment.run((await start(deployment, fills)).once(100, () => "short"));

    await deployment.clock.advance(DAY_MS - 1_000);
    expect(await server.send(["KEYS", "result-*"])).toEqual([TOMBSTONE_KEY]);
    expect(await server.send(["GET", TOMBSTONE_KEY])).toBe(`${token} 0 `);
    await deployment.clock.advance(2_000);
    expect(await server.send(["KEYS", "result-*"])).toEqual([]);
  },
);

describe.each(bothOrders(withNewest("moved-tombstones")))("first %s, then %s", (first, second) => {
  it.each([
    [HOUR_MS, 2 * HOUR_MS, "first"],
    [2 * HOUR_MS, HOUR_MS, "second"],
  ])(
    `on one node, runners of ${first} and ${second} that lose their leases and return after %i and %i ms agree on one value`,
    async (firstMs, secondMs, value) => {
      const deployment = new Deployment(1);
      const [one, two] = [await start(deployment, first), await start(deployment, second)];
      const older = one.once(DAY_MS, () => deployment.sleep(firstMs).then(() => "first"));
      await deployment.clock.advance(200);
      const newer = two.once(DAY_MS, () => deployment.sleep(secondMs).then(() => "second"));
      const outcomes = await deployment.clock.runUntil(Promise.allSettled([older, newer]), DAY_MS);
      const stored = outcomes.filter((outcome) => outcome.status === "fulfilled");
      expect(stored.map((outcome) => outcome.value)).toEqual([{ value, ran: true }]);
      expect(await deployment.run(one.once(100, () => "new"))).toEqual({ value, ran: false });
    },
  );
});
