import { pathToFileURL } from "node:url";
import * as current from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { useBuilds } from "./build.ts";
import type { Version } from "./releases.ts";

const builds = useBuilds();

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

// If 103adcdd fills the key, it leaves no tombstone for a current runner. docs/upgrading.md describes that.
it.each<[Version, Version, Version]>([
  ["current", "103adcdd", "current"],
  ["103adcdd", "current", "current"],
  ["103adcdd", "current", "103adcdd"],
  ["current", "current", "260c9c4e"],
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
