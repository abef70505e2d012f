import { expect, it, onTestFinished } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";
import { startLockServers } from "./lock-servers.ts";

it("each example of list --help finds its locks if only double quotes are removed, as on Windows", async () => {
  const { redlock, environment, stop } = await startLockServers();
  onTestFinished(stop);
  const names = ["invoice:7", "scheduled:cleanup:1"];
  for (const name of names) await redlock.acquire(name, { ttlMs: 600_000 });
  const help = await callRedlatch("list --help", {}).ended;
  const found: string[][] = [];
  for (const [example] of help.text.matchAll(/(?<=^ {2}redlatch ).+/gm)) {
    const { text } = await callRedlatch(example.replaceAll('"', ""), environment).ended;
    found.push(names.filter((name) => text.includes(name)));
  }
  expect(found).toEqual([names, ["scheduled:cleanup:1"], ["invoice:7"]]);
});
