import { Redlock } from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode, virtualClock } from "@redlatch/testing";
import DataLoader from "dataloader";
import fastq from "fastq";
import PQueue from "p-queue";
import { describe, expect, it } from "vitest";
import { runBlock } from "./run-block.ts";

type Job = () => Promise<void>;
type Add = (job: Job) => Promise<unknown>;
type CreateLoader = (
  loadBatch: (ids: readonly string[]) => Promise<string[]>,
) => DataLoader<string, string>;

const guide = await runBlock<{ addToFastq: Add; createLoader: CreateLoader }>(
  "docs/guides/nested-locks.md",
  "queues.ts",
);

/** Uses a loader as a queue: one batch runs all jobs that were added together. */
function addToBatch(createLoader: CreateLoader): Add {
  const jobs: Job[] = [];
  const loader = createLoader(async (ids) => {
    for (const id of ids) await jobs[Number(id)]!();
    return [...ids];
  });
  return (job) => loader.load(String(jobs.push(job) - 1));
}

/** A holder adds a job, and then a stranger adds one that takes the lock. Returns the order of their work. */
async function runHolderAndStranger(add: Add): Promise<string[]> {
  const clock = virtualClock();
  const locks = reentrant(new Redlock([memoryNode({ clock })], { clock }));
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
  const order: string[] = [];
  const { promise: mayEnter, resolve: letStrangerIn } = Promise.withResolvers<void>();
  const stranger = mayEnter.then(() =>
    add(() => locks.using("a", () => void order.push("stranger"))),
  );
  const holder = locks.using("a", async () => {
    add(() => sleep(10));
    letStrangerIn();
    await sleep(100);
    order.push("holder");
  });
  await clock.runUntil(Promise.all([holder, stranger]));
  return order;
}

const fastQueue = fastq.promise((job: Job) => job(), 1);

describe.each<[string, Add, Add]>([
  ["fastq", (job) => fastQueue.push(job), guide.addToFastq],
  ["DataLoader", addToBatch((load) => new DataLoader(load)), addToBatch(guide.createLoader)],
])("with %s", (_, addUnbound, addBound) => {
  it("a stranger's job runs beside the holder, as the guide to nested locks warns", async () => {
    expect(await runHolderAndStranger(addUnbound)).toEqual(["stranger", "holder"]);
  });

  it("a stranger's job waits for the holder if it is bound as in the guide to nested locks", async () => {
    expect(await runHolderAndStranger(addBound)).toEqual(["holder", "stranger"]);
  });
});

it("p-queue binds a stranger's job by itself, so the job waits for the holder", async () => {
  const queue = new PQueue({ concurrency: 1 });
  expect(await runHolderAndStranger((job) => queue.add(job))).toEqual(["holder", "stranger"]);
});
