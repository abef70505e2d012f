import type { Provider } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import { RedlockModule } from "@redlatch/nestjs";
import { memoryNode } from "@redlatch/testing";
import { expect, it } from "vitest";
import { start } from "./application.ts";

// tests/install/test/packaging/nestjs-queues.test.ts tests the real queue modules.

class Consumer {}
Reflect.defineMetadata("bull:module_queue", { name: "mail" }, Consumer);

const QUEUE = "BullQueue_mail";
const SENDER = Symbol("sender");

/** Starts an application whose factory injects these tokens, and returns its errors. */
async function startInjecting(tokens: symbol[], ...queueProviders: Provider[]): Promise<string[]> {
  class QueueModule {}
  const providers = [
    { provide: QUEUE, useValue: {} },
    { provide: SENDER, useValue: {} },
    ...queueProviders,
  ];
  const locks = RedlockModule.forRootAsync({
    imports: [{ module: QueueModule, providers, exports: [SENDER] }],
    inject: [...tokens, { token: "missing", optional: true }],
    useFactory: () => ({ nodes: [memoryNode()] }),
  });
  const { redlock, logged } = await start({ imports: [locks], providers: [Consumer] });
  expect(await redlock.using("a", () => "locked")).toBe("locked");
  return logged.filter((line) => line.startsWith("error"));
}

it("an application whose queue starts before the module logs what to remove, and starts", async () => {
  expect(await startInjecting([SENDER])).toEqual([
    "error: RedlockModule will shut down before the workers of BullModule, so their jobs will fail: remove Symbol(sender) from the inject option of RedlockModule, which must not depend on a queue, even through another module",
  ]);
});

it("the error puts the database module first, and names what an earlier global module injects from a module that depends on a queue", async () => {
  class QueueModule {}
  class CommonModule {}
  class DatabaseModule {}
  const provide = (token: string | symbol, ...inject: (string | symbol)[]) => ({
    provide: token,
    inject,
    useFactory: () => ({}),
  });
  const queue = { module: QueueModule, providers: [provide(QUEUE)], exports: [QUEUE] };
  const common = {
    module: CommonModule,
    global: true,
    imports: [queue],
    providers: [provide("producer", QUEUE), provide(SENDER)],
    exports: [SENDER],
  };
  const database = {
    module: DatabaseModule,
    global: true,
    providers: [provide("options", SENDER), provide("pool", "options", SENDER)],
  };
  const locks = RedlockModule.forRootAsync({ useFactory: () => ({ nodes: [memoryNode()] }) });
  const { logged } = await start({ imports: [database, locks, common], providers: [Consumer] });
  expect(logged.filter((line) => line.startsWith("error"))).toEqual([
    expect.stringMatching(
      /fail: put your database module first and RedlockModule second, .* depend on a queue: DatabaseModule \(injects Symbol\(sender\) from CommonModule\)$/,
    ),
  ]);
});

it("an application whose queue starts after the module logs no error", async () => {
  expect(await startInjecting([])).toEqual([]);
});

it("the check of the final order is silent if a version of Nest has other internals", async () => {
  const get = () => {
    throw new Error("not available");
  };
  // This hook runs after Nest has sorted the modules, and before the check.
  const hidePriorities = {
    provide: "internals",
    inject: [ModulesContainer],
    useFactory: (modules: ModulesContainer) => ({
      onModuleInit() {
        for (const module of modules.values())
          Object.defineProperty(module, "hooksPriority", { get });
      },
    }),
  };
  expect(await startInjecting([SENDER], hidePriorities)).toEqual([]);
});
