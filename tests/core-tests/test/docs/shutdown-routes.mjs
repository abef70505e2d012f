import { setTimeout as sleep } from "node:timers/promises";
import { once, ReadWriteLock, Semaphore } from "@redlatch/core";

const WORK_MS = 100;

/** Adds a route for each kind of request to the complete service. Requests report their start, and outlast SIGTERM. */
export function addRoutes(app, redlock) {
  const stopping = new Promise((resolve) => process.once("SIGTERM", resolve));
  const work = async (lease) => {
    await stopping;
    await sleep(WORK_MS, undefined, { signal: lease?.signal });
  };
  const semaphore = new Semaphore(redlock, "permits", 1);
  const { read, write } = new ReadWriteLock(redlock, "document");
  const kinds = {
    holder: (id) => redlock.using(`own:${id}`, work),
    waiter: () => redlock.using("shared", work),
    "late-lock": (id) => work().then(() => redlock.using(`late:${id}`, work)),
    "second-lock": (id) =>
      redlock.using(`first:${id}`, () => work().then(() => redlock.using(`second:${id}`, work))),
    acquire: async () => {
      const lease = await redlock.acquire("acquired");
      await work(lease);
      await lease.release();
    },
    once: () => once(redlock, "result", { keepMs: 100 }, work),
    semaphore: () => semaphore.using(work),
    reader: () => read.using(work),
    writer: () => write.using(work),
    "hung-up": () =>
      redlock.using("hung-up", async (lease) => {
        for (let step = 0; step < 8; step++) await work(lease);
        console.log("finished without a client");
      }),
    endless: () => new Promise(() => {}),
  };
  app.post("/jobs/:kind/:id", async ({ params }, response) => {
    console.log("started");
    await kinds[params.kind](params.id);
    return response.send();
  });
}
