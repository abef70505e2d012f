import { setTimeout as sleep } from "node:timers/promises";
import "reflect-metadata";
import { fileURLToPath } from "node:url";
import { Controller, Post, type Type } from "@nestjs/common";
import { type AbstractHttpAdapter, NestFactory } from "@nestjs/core";
import { ExpressAdapter } from "@nestjs/platform-express";
import { FastifyAdapter } from "@nestjs/platform-fastify";
import { SchedulerRegistry } from "@nestjs/schedule";
import { Test, type TestingModuleBuilder } from "@nestjs/testing";
import { Redlock } from "@redlatch/core";
import { startServers } from "@redlatch/test-servers";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { runBlock } from "../../core-tests/test/docs/run-block.ts";

type Work = (signal: AbortSignal) => Promise<string>;

const importBlock = <Module>(name: string) =>
  runBlock<Module>(
    "docs/guides/nestjs.md",
    name,
    fileURLToPath(new URL("../.cache", import.meta.url)),
  );

const { AppModule, InvoiceService } = await importBlock<{
  AppModule: Type;
  InvoiceService: Type<{ charge(id: string, work: Work): Promise<string> }>;
}>("redlock.module.ts");

afterEach(() => vi.unstubAllEnvs());

/** Serves the guide's module on a Redis server of its own, with a route that charges invoice 42. */
async function serve(adapter: AbstractHttpAdapter) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const redis = pool.servers[0]!;
  vi.stubEnv("REDIS_URLS", redis.url);
  const work = vi.fn<Work>(async () => "receipt");

  class Invoices {
    charge(): Promise<string> {
      return app.get(InvoiceService).charge("42", work);
    }
  }
  const { prototype } = Invoices;
  Controller()(Invoices);
  Post()(prototype, "charge", Object.getOwnPropertyDescriptor(prototype, "charge")!);

  const root = { module: AppModule, controllers: [Invoices] };
  const app = await NestFactory.create(root, adapter, { logger: false, abortOnError: false });
  onTestFinished(() => app.close());
  await app.listen(0, "127.0.0.1");
  const url = await app.getUrl();
  const post = async () => {
    const response = await fetch(url, { method: "POST" });
    return [response.status, response.headers.get("retry-after"), await response.text()];
  };
  await expect.poll(post).toEqual(CHARGED);
  return { app, redis, work, post };
}

const KEY = "lock:invoice:42";
const CHARGED = [201, null, "receipt"];
const refusal = (statusCode: number, code: string) => [
  statusCode,
  "1",
  JSON.stringify({ statusCode, code }),
];

describe.each([
  ["Express", ExpressAdapter],
  ["Fastify", FastifyAdapter],
])("on %s", (_, Adapter) => {
  it("the NestJS module answers 409 while the lock is held, and 503 while Redis is down", async () => {
    const { redis, post } = await serve(new Adapter());
    await redis.command("SET", KEY, "another process", "PX", "600000");
    await expect.poll(post).toEqual(refusal(409, "RESOURCE_HELD"));
    await redis.kill();
    expect(await post()).toEqual(refusal(503, "QUORUM_UNREACHABLE"));
  });

  it("at shutdown the NestJS module finishes requests that hold or await the lock, releases the lock and disconnects", async () => {
    const { app, redis, work, post } = await serve(new Adapter());
    let finish: (() => void) | undefined;
    onTestFinished(() => finish?.());
    work.mockImplementationOnce(async (signal) => {
      await new Promise<void>((resolve) => {
        finish = resolve;
      });
      signal.throwIfAborted();
      return "receipt";
    });
    const running = post();
    await expect.poll(() => finish).toBeDefined();
    expect(await redis.command("EXISTS", KEY)).toBe(1);
    const using = vi.spyOn(app.get(Redlock), "using");
    const waiting = post();
    await expect.poll(() => using).toHaveBeenCalled();

    const closed = app.close();
    await expect.poll(() => app.getHttpServer().listening).toBe(false);
    finish!();
    expect(await Promise.all([running, waiting])).toEqual([CHARGED, CHARGED]);
    await closed;
    expect(await redis.command("EXISTS", KEY)).toBe(0);
    // The remaining client is the one that asks.
    await expect.poll(() => redis.command("INFO", "clients")).toMatch(/connected_clients:1\b/);
  });

  it("after its time limit the NestJS module closes the connections, and still releases the lock", async () => {
    const { app, redis, work, post } = await serve(new Adapter());
    const cutOff: Promise<unknown> = post().catch(() => "cut off");
    work.mockClear().mockImplementationOnce(() => cutOff.then(() => "receipt"));
    await expect.poll(() => work).toHaveBeenCalled();

    const setTimer = vi.spyOn(globalThis, "setTimeout");
    onTestFinished(() => setTimer.mockRestore());
    const closed = app.close();
    await expect.poll(() => app.getHttpServer().listening).toBe(false);
    const [reachTimeLimit] = setTimer.mock.calls.find(([, ms]) => ms === 10_000)!;
    reachTimeLimit();
    expect(await cutOff).toBe("cut off");
    await closed;
    expect(await redis.command("EXISTS", KEY)).toBe(0);
  });
});

const { CleanupModule, CleanupService } = await importBlock<{
  CleanupModule: Type;
  CleanupService: Type<{ cleanUp(signal: AbortSignal): Promise<void> }>;
}>("cleanup.module.ts");

/** Starts an instance of an application with the guide's job. The test fires its timer. */
async function startInstance(cleanUp: () => Promise<void>) {
  const root = { module: AppModule, imports: [CleanupModule] };
  const options = { logger: false, abortOnError: false } as const;
  const app = await NestFactory.createApplicationContext(root, options);
  onTestFinished(() => app.close());
  const [timer] = app.get(SchedulerRegistry).getCronJobs().values();
  await timer!.stop();
  app.get(CleanupService).cleanUp = cleanUp;
  const redlock = app.get(Redlock);
  await expect.poll(async () => (await redlock.inspect("cleanup")).verdict).toBe("free");
  // Otherwise `fireOnTick` resolves before the method has ended.
  timer!.waitForCompletion = true;
  return { tick: () => timer!.fireOnTick() };
}

it("one of two NestJS instances does each run of the @Cron method, even if the other's timer is late", async () => {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const redis = pool.servers[0]!;
  vi.stubEnv("REDIS_URLS", redis.url);
  const cleanUp = vi.fn(async () => {});
  const [first, second] = [await startInstance(cleanUp), await startInstance(cleanUp)];

  await Promise.all([first.tick(), second.tick()]);
  expect(cleanUp).toHaveBeenCalledTimes(1);

  // The lock expires well before the next minute. The test does not wait for that.
  expect(await redis.command("PTTL", "lock:cleanup")).toBeLessThan(45_000);
  await redis.command("DEL", "lock:cleanup");

  await second.tick();
  expect(cleanUp).toHaveBeenCalledTimes(2);
  await first.tick();
  expect(cleanUp).toHaveBeenCalledTimes(2);
});

it("one of two NestJS instances does a run of the @Cron method that is due while Redis stalls", async () => {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const redis = pool.servers[0]!;
  vi.stubEnv("REDIS_URLS", redis.url);
  const cleanUp = vi.fn(async () => {});
  const [first, second] = [await startInstance(cleanUp), await startInstance(cleanUp)];

  await redis.hang();
  await Promise.all([first.tick(), second.tick(), sleep(1_500).then(() => redis.resume())]);
  expect(cleanUp).toHaveBeenCalledTimes(1);
});

it("with the guide's overrides, a testing module takes locks without REDIS_URLS", async () => {
  vi.stubEnv("REDIS_URLS", undefined);
  const { withoutRedis } = await importBlock<{
    withoutRedis(builder: TestingModuleBuilder): TestingModuleBuilder;
  }>("without-redis.ts");
  const module = await withoutRedis(Test.createTestingModule({ imports: [AppModule] })).compile();
  const inspect = async () => (await module.get(Redlock).inspect("invoice:42")).verdict;
  expect(await module.get(InvoiceService).charge("42", inspect)).toBe("held");
  expect(await inspect()).toBe("free");
  await module.close();
});
