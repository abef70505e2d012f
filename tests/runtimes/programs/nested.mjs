import { Redlock } from "redlatch";
import { reentrant } from "redlatch/reentrant";
import { memoryNode } from "redlatch/testing";

const pause = () => new Promise((resolve) => setTimeout(resolve, 5));

/** Runs two callers, each with two nested calls. Returns the order of their steps. */
async function play() {
  const locks = reentrant(new Redlock([memoryNode()]));
  const results = [];
  const step = (name) =>
    locks.using("a", async () => {
      results.push(name);
      await pause();
      results.push(name);
    });
  const caller = (names) =>
    locks.using("a", () => pause().then(() => Promise.all(names.map(step))));
  await Promise.all([caller([1, 2]), caller([3, 4])]);
  return { results };
}

const isWorker = "WebSocketPair" in globalThis;
if (!isWorker) console.log(JSON.stringify(await play()));

// Bun would serve an object with `fetch`.
export default isWorker && { fetch: async () => Response.json(await play()) };
