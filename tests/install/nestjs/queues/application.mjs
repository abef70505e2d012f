import "reflect-metadata";
import { setTimeout as sleep } from "node:timers/promises";
import * as bull from "@nestjs/bull";
import * as bullMq from "@nestjs/bullmq";
import { Controller, Global, Inject, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Redis } from "ioredis";
import { Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";
import { Locked, RedlockModule } from "redlatch/nestjs";
import { hasWorker, isQueue } from "./layouts.mjs";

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

/** Defines a class that injects one token. For `Redlock`, it has a locked method instead. */
function defineUser(token, via) {
  class User {
    async run() {}
  }
  const { prototype } = User;
  if (token === Redlock)
    Locked("user")(prototype, "run", Object.getOwnPropertyDescriptor(prototype, "run"));
  else if (via === "property") Inject(token)(prototype, "dependency");
  else Inject(token)(User, undefined, 0);
  if (via === "controller") Controller()(User);
  return User;
}

function buildModule(layout, parts) {
  if (typeof layout === "string") return parts[layout]();
  const build = (item) => buildModule(item, parts);
  const { name, imports, dynamic, injects = [], via } = layout;
  const importsQueue = [...imports, ...(dynamic ?? [])].some(isQueue);
  const hasProcessor = layout.hasProcessor ?? importsQueue;
  const module = Object.defineProperty(class {}, "name", { value: name });
  const users = injects.map((token) => defineUser(parts.toToken(token), via));
  const providers = [{ provide: `${name}Service`, useValue: {} }];
  if (via !== "controller") providers.push(...users);
  if (hasProcessor) providers.push(parts.processor);
  if (layout.isDatabase) providers.push(parts.pool);
  const controllers = via === "controller" ? users : [];
  Module({ imports: imports.map(build), providers, controllers, exports: [`${name}Service`] })(
    module,
  );
  if (layout.isGlobal) Global()(module);
  return dynamic ? { module, imports: dynamic.map(build) } : module;
}

const createContext = (root, options) => NestFactory.createApplicationContext(root, options);

/**
 * Starts an application whose processor takes a lock for each job.
 *
 * @param hidesProcessor - Provides it in a way that the check does not recognise, to show what the check prevents.
 * @param create - Creates and initialises the application from its root module and Nest's options.
 */
export async function start(
  library,
  layout,
  { hidesProcessor = false, create = createContext } = {},
) {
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

  const sharedQueue = library.register(name);
  const { imports = [], inject = [] } = layout.factory ?? {};
  const tokens = {
    queue: library.getQueueToken(name),
    locks: Redlock,
    registrar: library.BullRegistrar,
  };
  let isDatabaseOpen = true;
  const parts = {
    toToken: (token) => tokens[token] ?? token,
    locks: () =>
      RedlockModule.forRootAsync({
        imports: imports.map((item) => buildModule(item, parts)),
        inject: inject.map(parts.toToken),
        useFactory,
      }),
    pool: { provide: "pool", useValue: { onApplicationShutdown: () => (isDatabaseOpen = false) } },
    "shared queue": () => sharedQueue,
    queue: () => library.register(name),
    "global queue": () => ({ ...library.register(name), global: true }),
    "promised queue": async () => library.register(name),
    processor: hidesProcessor
      ? { provide: "processor", useFactory: () => new Processor() }
      : { provide: "processor", useClass: Processor },
  };
  const logged = [];
  // Nest 10 warns about RedlockModule if the machine is slow, so only errors count.
  const logger = { log() {}, warn() {}, error: (message) => logged.push(String(message)) };
  const app = await create(buildModule(layout, parts), { logger, abortOnError: false });
  const loggedAtStart = logged.filter((line) => line.includes("RedlockModule"));
  redlocks.push(...app.get(Redlock, { each: true }));

  let processor;
  let queue;
  /** Adds jobs, and waits until the worker has finished one. */
  async function addJobs(count) {
    processor = app.get("processor");
    queue = app.get(library.getQueueToken(name));
    await queue.addBulk(Array(count).fill(library.job));
    for (let tries = 0; tries < 3_000 && counts.done === 0; tries++) await sleep(10);
  }

  /** Closes the application while its worker has a backlog, and counts the jobs. */
  async function closeWithBacklog() {
    await addJobs(300);
    await app.close();
    return counts;
  }

  /** Closes the application during locked work, and returns whether that work can still use the database. */
  async function closeDuringWork() {
    // A worker that closes while it connects causes an unhandled rejection.
    if (hasWorker(layout)) await addJobs(1);
    let closed;
    const wasOpen = await redlocks[0].using(name, async () => {
      // The module refuses a waiting call as soon as it begins to close.
      const waiting = redlocks[0].acquire(name, { waitMs: 30_000 }).catch(() => {});
      closed = app.close();
      await waiting;
      await sleep(50);
      return isDatabaseOpen;
    });
    await closed;
    return wasOpen;
  }
  return { loggedAtStart, close: () => app.close(), closeWithBacklog, closeDuringWork };
}
