import { ModulesContainer } from "@nestjs/core";
import { RedlockModule } from "@redlatch/nestjs";
import { memoryNode } from "@redlatch/testing";
import { expect, it } from "vitest";
import { start } from "./application.ts";

// These tests give the modules the priorities of Nest 12.8 themselves. The packaging tier tests the real queue
// modules, in tests/install/test/packaging/nestjs-queues.test.ts.

class Consumer {}
Reflect.defineMetadata("bull:module_queue", { name: "mail" }, Consumer);

const QUEUE = "BullQueue_mail";
const SENDER = Symbol("sender");

/** Starts an application whose factory injects a queue, and returns its errors. `changes` apply to the queue's module. */
async function startInjecting(changes: PropertyDescriptorMap): Promise<string[]> {
  class QueueModule {}
  const providers = [
    { provide: QUEUE, useValue: {} },
    { provide: SENDER, useValue: {} },
  ];
  const locks = RedlockModule.forRootAsync({
    imports: [{ module: QueueModule, providers, exports: [SENDER] }],
    inject: [ModulesContainer, SENDER, { token: "missing", optional: true }],
    useFactory(modules: ModulesContainer) {
      for (const module of modules.values()) {
        Reflect.set(module, "hooksPriority", module.isGlobal ? 1 : 0);
        if (module.metatype === QueueModule) Object.defineProperties(module, changes);
      }
      return { nodes: [memoryNode()] };
    },
  });
  const { redlock, logged } = await start({ imports: [locks], providers: [Consumer] });
  expect(await redlock.using("a", () => "locked")).toBe("locked");
  return logged.filter((line) => line.startsWith("error"));
}

const STARTS_FIRST = { hooksPriority: { value: 2 } };

it("an application whose queue starts before the module logs what to remove, and starts", async () => {
  expect(await startInjecting(STARTS_FIRST)).toEqual([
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
  const locks = RedlockModule.forRootAsync({
    inject: [ModulesContainer],
    useFactory(modules: ModulesContainer) {
      for (const module of modules.values()) {
        Reflect.set(module, "hooksPriority", module.metatype === QueueModule ? 1 : 0);
      }
      return { nodes: [memoryNode()] };
    },
  });
  const { logged } = await start({ imports: [database, locks, common], providers: [Consumer] });
  expect(logged.filter((line) => line.startsWith("error"))).toEqual([
    expect.stringMatching(
      /fail: put your database module first and RedlockModule second, .* depend on a queue: DatabaseModule \(injects Symbol\(sender\) from CommonModule\)$/,
    ),
  ]);
});

it("an application whose queue starts after the module logs no error", async () => {
  expect(await startInjecting({})).toEqual([]);
});

it("the check of the final order is silent if a version of Nest has other internals", async () => {
  const hooksPriority = {
    get() {
      throw new Error("not available");
    },
  };
  expect(await startInjecting({ hooksPriority })).toEqual([]);
});
