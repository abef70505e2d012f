import { join } from "node:path";
import { Controller, Get, type Type } from "@nestjs/common";
import { ExpressAdapter } from "@nestjs/platform-express";
import { currentLease, Locked } from "@redlatch/nestjs";
import { afterEach, expect, it, vi } from "vitest";
import { runBlock } from "../../core-tests/test/docs/run-block.ts";
import { extractRelease } from "../../core-tests/test/released-version/releases.ts";
import { CACHE, decorate, inMemory, serve, start, startRedis } from "./application.ts";

// Up to version 0.6.0, users copied a module and a decorator from the guide.

const folder = join(CACHE, "0.6.0");
extractRelease("repeated-deletions", folder);
const importOldBlock = <Exports>(name: string) =>
  runBlock<Exports>("tests/nestjs/.cache/0.6.0/docs/guides/nestjs.md", name, folder);

afterEach(() => vi.unstubAllEnvs());

it("the module from the guide of 0.6.0 still works, also with the package's @Locked", async () => {
  const { RedlockModule } = await importOldBlock<{ RedlockModule: Type }>("redlock.module.ts");
  const redis = await startRedis();
  vi.stubEnv("REDIS_URLS", redis.url);
  class Routes {
    async get(): Promise<unknown> {
      return currentLease().resources[0];
    }
  }
  decorate(Routes, "get", Get(), Locked("a", { waitMs: 0 }));
  Controller()(Routes);
  const metadata = { imports: [RedlockModule], controllers: [Routes] };
  const { app, redlock, url } = await serve(metadata, new ExpressAdapter());

  await expect.poll(async () => (await fetch(url)).text()).toBe("a");
  expect(await redlock.using("a", () => fetch(url))).toHaveProperty("status", 409);
  await app.close();
  await expect.poll(() => redis.command("INFO", "clients")).toMatch(/connected_clients:1\b/);
});

it("the decorator from the guide of 0.6.0 works with the package's module", async () => {
  const { OrderService } = await importOldBlock<{
    OrderService: Type<{ setAddress(id: string, address: string): Promise<string> }>;
  }>("locked.ts");
  const { app, redlock } = await start({ imports: [inMemory()], providers: [OrderService] });
  const acquired = vi.fn();
  redlock.on("acquired", acquired);
  expect(await app.get(OrderService).setAddress("1", "Oslo")).toBe("Order 1 goes to Oslo");
  expect(acquired.mock.calls).toMatchObject([[{ resources: ["order:1"] }]]);
});
