import { setTimeout as sleep } from "node:timers/promises";
import {
  pollUntil,
  type RealServer,
  startServers,
  type TcpProxy,
  tcpProxy,
} from "@redlatch/test-servers";
import { it } from "vitest";
import { Chance } from "../../testing/src/simulator/random.ts";
import { type Call, Participant } from "./participant.ts";
import { subjects } from "./subjects.ts";

// The originals and their replacements make the same calls at the same time, on servers that suffer random faults.

/** Even seeds have three servers. Multiples of three have clients without an offline queue. */
const SEEDS = [1, 2, 3, 4, 6];
const STEPS = 30;

/** Calls that a program makes without waiting in between, and their weights. */
const CALLS = {
  acquire: 5,
  extend: 3,
  release: 2,
  "release acquire": 2,
  "extend release": 1,
  "extend extend": 1,
  "copy extend": 1,
  "copy release acquire": 1,
};

type Action = (server: RealServer, proxy: TcpProxy) => unknown;

/** A fault begins before the calls, and ends while they wait. */
const FAULTS = {
  none: { begin: () => {}, end: () => {} },
  stall: { begin: (server) => server.hang(), end: (server) => server.resume() },
  latency: { begin: (_, proxy) => proxy.delay(60), end: (_, proxy) => proxy.heal() },
  disconnect: { begin: (_, proxy) => proxy.refuse(), end: (_, proxy) => proxy.listen() },
  restart: { begin: (server) => server.kill(), end: (server) => server.restart() },
  "lost scripts": { begin: (server) => server.command("SCRIPT", "FLUSH"), end: () => {} },
} satisfies Record<string, { begin: Action; end: Action }>;

const FAULT_WEIGHTS = {
  none: 2,
  stall: 3,
  latency: 1,
  disconnect: 2,
  restart: 1,
  "lost scripts": 1,
};

/** Whether docs/reference/replacements.md lets a call succeed that fails with the original. */
function maySucceed(
  subject: string,
  calls: readonly Call[],
  index: number,
  isAway: boolean,
): boolean {
  if (calls[index] === "extend") return calls.includes("release");
  // The original's release is overtaken if the server does not know its script.
  if (calls[index] === "acquire") return calls.includes("release") && !isAway;
  return subject === "redlock 5" && !isAway;
}

/** What most servers store. */
const byMajority = (stored: string[]) =>
  stored.find((one) => stored.filter((other) => other === one).length > stored.length / 2);

it.concurrent.for(SEEDS)(
  "with seed %i, the replacements have the results of the originals",
  async (seed, { expect, onTestFinished }) => {
    const chance = new Chance(seed);
    await using pool = await startServers(seed % 2 ? 1 : 3);
    const proxies = await Promise.all(pool.servers.map((server) => tcpProxy(server)));
    const urls = proxies.map(({ url }) => url);
    const options = { enableOfflineQueue: seed % 3 > 0 };
    const pairs = subjects
      .filter(({ mostServers }) => mostServers >= urls.length)
      .map((subject) => ({
        name: subject.name,
        original: new Participant(subject, "original", urls, options),
        ours: new Participant(subject, "ours", urls, options),
      }));
    const everybody = pairs.flatMap(({ original, ours }) => [original, ours]);
    onTestFinished(async () => {
      for (const client of everybody.flatMap(({ clients }) => clients)) client.disconnect();
      await Promise.all(proxies.map((proxy) => proxy.stop()));
    });
    await Promise.all(everybody.map((participant) => participant.read()));

    let locksHeld = 0;
    for (let step = 1; step <= STEPS; step++) {
      const calls = chance.weighted(CALLS).split(" ") as Call[];
      const fault = chance.weighted(FAULT_WEIGHTS);
      const hit = [...urls.keys()].filter(() => chance.odds(0.7));
      const lastsMs = fault === "stall" ? chance.pick([50, 300, 1_300]) : 50;
      const apply = (action: Action) =>
        Promise.all(hit.map((at) => action(pool.servers[at]!, proxies[at]!)));
      const failsAtOnce =
        !options.enableOfflineQueue && (fault === "disconnect" || fault === "restart");

      await apply(FAULTS[fault].begin);
      if (failsAtOnce) {
        const clients = everybody.flatMap(({ clients }) => hit.map((at) => clients[at]!));
        await pollUntil("disconnected", () => clients.every(({ status }) => status !== "ready"));
      }
      const results = pairs.map(({ original, ours }) =>
        Promise.all([original.run(calls), ours.run(calls)]),
      );
      await (failsAtOnce ? Promise.all(results) : sleep(lastsMs));
      await apply(FAULTS[fault].end);

      const isAway = failsAtOnce && hit.length > urls.length / 2;
      const comparisons = pairs.map(async ({ name, original, ours }, at) => {
        const where = `${name}, step ${step}: ${calls} with ${fault} on [${hit}] for ${lastsMs} ms`;
        const [expected, actual] = await results[at]!;
        const allowed = expected.map((result, index) =>
          actual[index] === "ok" && maySucceed(name, calls, index, isAway) ? "ok" : result,
        );
        expect.soft(actual, where).toEqual(allowed);

        const [theirKeys, ourKeys] = await Promise.all([original.read(), ours.read()]);
        // A replacement repeats such a release in the background.
        const isReleasing = failsAtOnce && theirKeys.includes("left behind");
        if (!isReleasing && `${actual}` === `${expected}`)
          expect.soft(byMajority(ourKeys), where).toBe(byMajority(theirKeys));
        if (byMajority(ourKeys) === "held") locksHeld++;
        // Later results are only comparable if each server stores the same for both.
        if (isReleasing || `${[actual, ourKeys]}` !== `${[expected, theirKeys]}`)
          for (const participant of [original, ours]) participant.startOver();
      });
      await Promise.all(comparisons);
    }
    expect(locksHeld).toBeGreaterThan(pairs.length);
  },
);
