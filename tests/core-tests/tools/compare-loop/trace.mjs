import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { forget, log, once, ReadWriteLock, Semaphore } from "@redlatch/core";
import { Chance } from "@redlatch/testing/simulator";
import { Deployment } from "../../test/memory/deployment.ts";
import { WORLDS } from "../simulation/worlds.ts";

/** Busy processes with every kind of call and option, on healthy nodes that may be slow. */
async function contend({ seed }) {
  const chance = new Chance(seed, "contend");
  const world = new Deployment(chance.pick([1, 3, 5]), chance.pick([0.2, 1, 20]));
  if (chance.odds(0.3)) world.roundTripsMs[0] = chance.pick([60, 2_000]);
  const holdMs = chance.pick([0.5, 5, 80]);
  const kinds = [0, 1, 2].map(() => chance.whole(0, 8));
  const tasks = [];
  for (let process = chance.whole(1, 4); process > 0; process--) {
    const isOrdered = chance.odds(0.7);
    const subscribes = chance.odds(0.7);
    const redlock = world.redlock(
      { fencing: chance.odds(0.2), freeShare: chance.pick([0, 0, 0.3]), wakeUp: chance.odds(0.9) },
      (node) => ({ ...(subscribes ? world.subscribing(node) : node), ordered: isOrdered }),
    );
    const { read, write } = new ReadWriteLock(redlock, "rw");
    const work = () => world.sleep(world.vary(holdMs));
    const fail = () => work().then(() => Promise.reject(new Error("failed")));
    const calls = [
      (options) => redlock.using("a", options, work),
      (options) => redlock.using("a", options, work),
      (options) => redlock.using(chance.pick([["a", "b"], ["b", "c"], "b"]), options, work),
      ({ signal }) => redlock.tryUsing("a", { signal }, work),
      (options) => new Semaphore(redlock, "s", 2).using(options, work),
      (options) => (chance.odds(0.8) ? read : write).using(options, work),
      (options) => once(redlock, "o", { ...options, keepMs: 20 }, chance.odds(0.5) ? fail : work),
      ({ waitMs }) => forget(redlock, "o", { waitMs, value: undefined }),
      (options) => redlock.using("a", { ...options, minHoldMs: 10 }, work),
    ];
    const run = async () => {
      for (let turn = 0; turn < 5; turn++) {
        const controller = new AbortController();
        if (chance.odds(0.1)) world.sleep(world.vary(2 * holdMs)).then(() => controller.abort());
        const options = { waitMs: chance.pick([0, 30, 3_000, 3_000]), signal: controller.signal };
        await calls[chance.pick(kinds)](options).catch((error) => log.push(error.message));
        if (chance.odds(0.5)) await work();
      }
    };
    for (let task = chance.whole(1, 5); task > 0; task--) tasks.push(run());
  }
  await world.run(Promise.all(tasks));
  return {};
}

const [seeds, file] = process.argv.slice(2);
Error.stackTraceLimit = 0;
console.warn = (text) => log.push(text);
const lines = [];
for (const [name, simulate] of Object.entries({ ...WORLDS, contend, worker: contend })) {
  if (name === "worker") globalThis.WebSocketPair = class {};
  for (let seed = 0; seed < Number(seeds); seed++) {
    log.length = 0;
    const { history = [] } = await simulate({ seed });
    const text = [...log, ...history].join("\n");
    if (process.env.SHOW === `${name}:${seed}`) writeFileSync(`${file}.shown`, text);
    lines.push(`${name} ${seed} ${log.length} ${createHash("sha1").update(text).digest("hex")}`);
  }
  console.error(name, process.cpuUsage().user / 1e6);
}
writeFileSync(file, lines.join("\n"));
