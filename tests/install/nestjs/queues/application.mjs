import "reflect-metadata";
import { setTimeout as sleep } from "node:timers/promises";
import * as bull from "@nestjs/bull";
import * as bullMq from "@nestjs/bullmq";
import { Global, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Redis } from "ioredis";
import { Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";
import { RedlockModule } from "redlatch/nestjs";
import { isQueue } from "./layouts.mjs";

const { hostname: host, port } = new URL(process.env.REDIS_URL);
const connection = { host, port: Number(port) };

/** For each library: its module, how to register a queue and a processor, and how to add a job. */
export const LIBRARIES = {
  "@nestjs/bullmq": {
    ...bullMq,
    register: (name) => bullMq.BullModule.registerQueue({ name, connection }),
    defineProcessor: (work) =>
      class extends bullMq.WorkerHost {
        process() {
          return work();
        }
      },
    job: { name: "send", data: {} },
  },
  "@nestjs/bull": {
    ...bull,
    register: (name) => bull.BullModule.registerQueue({ name, redis: connection }),
    defineProcessor(work) {
      class Mailer {
        process() {
          return work();
        }
      }
      const { prototype } = Mailer;
      bull.Process()(prototype, "process", Object.getOwnPropertyDescriptor(prototype, "process"));
      return Mailer;
    },
    job: { data: {} },
  },
};

function buildModule(layout, parts) {
  const build = (item) => (typeof item === "string" ? parts[item]() : buildModule(item, parts));
  const { name, imports, dynamic } = layout;
  const importsQueue = [...imports, ...(dynamic ?? [])].some(isQueue);
  const hasProcessor = layout.hasProcessor || (importsQueue && !layout.hasMovedProcessor);
  const module = Object.defineProperty(class {}, "name", { value: name });
  Module({ imports: imports.map(build), providers: hasProcessor ? [parts.processor] : [] })(module);
  if (layout.isGlobal) Global()(module);
  return dynamic ? { module, imports: dynamic.map(build) } : module;
}

/**
 * Starts an application whose processor takes a lock for each job.
 *
 * @param hidesProcessor - Provides it in a way that the check does not recognise, to show what the check prevents.
 */
export async function start(library, layout, { hidesProcessor = false } = {}) {
  const name = crypto.randomUUID();
  const redlocks = [];
  const counts = { done: 0, failed: 0 };
  async function work() {
    try {
      for (const redlock of redlocks) await redlock.using(name, () => sleep(2));
      counts.done++;
    } catch (error) {
      counts.failed++;
      throw error;
    }
  }
  const Processor = library.defineProcessor(work);
  library.Processor(name)(Processor);

  function useFactory() {
    const redis = new Redis(connection);
    return { nodes: [ioredisNode(redis)], disconnect: () => disconnect(redis) };
  }
  /** Goes on only when the worker has stopped, or has shown that it has not. */
  async function disconnect(redis) {
    redis.disconnect();
    const isWorking = () => counts.done > 0 && counts.failed === 0 && !hasStopped();
    for (let tries = 0; tries < 3_000 && isWorking(); tries++) await sleep(10);
  }
  const hasStopped = () => (processor.worker ?? queue).closing !== undefined;

  const parts = {
    locks: () => RedlockModule.forRootAsync({ useFactory }),
    queue: () => library.register(name),
    "global queue": () => ({ ...library.register(name), global: true }),
    "promised queue": async () => library.register(name),
    processor: hidesProcessor
      ? { provide: "processor", useFactory: () => new Processor() }
      : { provide: "processor", useClass: Processor },
  };
  const options = { logger: false, abortOnError: false };
  const app = await NestFactory.createApplicationContext(buildModule(layout, parts), options);
  redlocks.push(...app.get(Redlock, { each: true }));

  let processor;
  let queue;
  /** Closes the application while its worker has a backlog, and counts the jobs. */
  async function closeWithBacklog() {
    processor = app.get("processor");
    queue = app.get(library.getQueueToken(name));
    await queue.addBulk(Array(300).fill(library.job));
    for (let tries = 0; tries < 3_000 && counts.done === 0; tries++) await sleep(10);
    await app.close();
    return counts;
  }
  return { close: () => app.close(), closeWithBacklog };
}
