import { type Provider, Scope } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import { RedlockModule } from "@redlatch/nestjs";
import { memoryNode } from "@redlatch/testing";
import { expect, it, vi } from "vitest";
import { checkImports } from "../../../packages/nestjs/src/order/check-imports.ts";
import { inMemory, start } from "./application.ts";

// These classes have only what the check recognises of @nestjs/bullmq and @nestjs/bull. The packaging tier tests the
// real queue modules, in tests/install/test/packaging/nestjs-queues.test.ts.

class BullExplorer {
  onApplicationShutdown(): void {}
}
class Mailer {}
Reflect.defineMetadata("bullmq:processor_metadata", { name: "mail" }, Mailer);

const REFUSAL = "RedlockModule would shut down before the workers";

const globalModule = (...providers: Provider[]) => ({
  module: class GlobalModule {},
  global: true,
  providers,
});

it.each<[string, Provider]>([
  ["class", Mailer],
  ["class with another token", { provide: "mailer", useClass: Mailer }],
  ["request-scoped class", { provide: "mailer", useClass: Mailer, scope: Scope.REQUEST }],
  ["value", { provide: "mailer", useValue: new Mailer() }],
  ["factory", { provide: Mailer, useFactory: () => new Mailer() }],
])(
  "an application whose processor, a %s, would stop too late does not start, and creates no client",
  async (_, processor) => {
    const useFactory = vi.fn(() => ({ nodes: [memoryNode()] }));
    const imports = [globalModule(BullExplorer), RedlockModule.forRootAsync({ useFactory })];
    await expect(start({ imports, providers: [processor] })).rejects.toThrow(REFUSAL);
    expect(useFactory).not.toHaveBeenCalled();
  },
);

it("a refusal tells the user to put the database module first, and what to do without one", async () => {
  const imports = [globalModule(BullExplorer, Mailer), inMemory()];
  await expect(start({ imports })).rejects.toThrow(
    "so their jobs would fail: put your database module first and RedlockModule second, directly in the imports of the @Module() decorator of AppModule, and import RedlockModule nowhere else. If you have no database module, put RedlockModule first.",
  );
});

it.each([
  [undefined, "BullQueue_default"],
  ["", "BullQueue_default"],
  ["mail", "BullQueue_mail"],
])(
  "an application does not start if the @nestjs/bull processor with the name %j would stop too late",
  async (name, queue) => {
    class Consumer {}
    Reflect.defineMetadata("bull:module_queue", { name }, Consumer);
    const imports = [globalModule({ provide: queue, useValue: {} }), inMemory()];
    await expect(start({ imports, providers: [Consumer] })).rejects.toThrow(REFUSAL);
  },
);

/** Nest 12 itself reads the `constructor` of each value. */
const strictProxy = new Proxy(
  {},
  {
    get(_, key) {
      if (key === "prototype") throw new Error(`no property ${key}`);
    },
  },
);

const ODD_PROVIDERS: Provider[] = [
  { provide: "null", useValue: null },
  { provide: "undefined", useValue: undefined },
  { provide: "number", useValue: 1 },
  { provide: "dictionary", useValue: Object.create(null) },
  { provide: "function", useValue: () => {} },
  { provide: "proxy", useValue: strictProxy },
  { provide: Symbol("arrow"), useFactory: () => null },
  { provide: () => {}, useFactory: async () => "text" },
  { provide: "alias", useExisting: "number" },
  { provide: "transient", useClass: class {}, scope: Scope.TRANSIENT },
];

it("providers of all kinds do not keep the check from finding a processor", async () => {
  const imports = [globalModule(...ODD_PROVIDERS, BullExplorer), inMemory()];
  await expect(start({ imports, providers: [...ODD_PROVIDERS, Mailer] })).rejects.toThrow(REFUSAL);
});

it.each([
  ["has providers of all kinds", () => [globalModule(...ODD_PROVIDERS), inMemory()]],
  ["imports the module twice", () => [inMemory(), inMemory()]],
  ["only adds jobs to a queue", () => [globalModule(BullExplorer), inMemory()]],
  ["has a processor, but no queue", () => [globalModule(Mailer), inMemory()]],
  ["imports the module first", () => [inMemory(), globalModule(BullExplorer, Mailer)]],
  [
    "replaces the explorer of its workers",
    () => [globalModule({ provide: BullExplorer, useFactory: () => ({}) }, Mailer), inMemory()],
  ],
  [
    "replaces its processor",
    () => [globalModule(BullExplorer, { provide: Mailer, useValue: {} }), inMemory()],
  ],
])("an application that %s starts", async (_, createImports) => {
  const { redlock } = await start({ imports: createImports() });
  expect(await redlock.using("a", () => "locked")).toBe("locked");
});

it("an application does not start if a second import of the module would close too early", async () => {
  const imports = [inMemory(), globalModule(BullExplorer, Mailer), inMemory()];
  await expect(start({ imports })).rejects.toThrow("and import RedlockModule nowhere else");
});

it.each([
  ["another order of modules", { distance: { value: Infinity } }],
  ["other internals", { providers: { value: undefined } }],
])("the check is silent if a version of Nest has %s", async (_, changes) => {
  const { app } = await start({ imports: [inMemory(), globalModule(BullExplorer, Mailer)] });
  const [core, root, own, queues] = app.get(ModulesContainer).values();
  const checkWrongOrder = (changes: PropertyDescriptorMap) => () => {
    const modules = [core, root, queues, own].map((module) => Object.create(module!, changes));
    checkImports(new Map(modules.entries()) as never);
  };
  expect(checkWrongOrder({})).toThrow(REFUSAL);
  expect(checkWrongOrder(changes)).not.toThrow();
});

it("the check reads no property of a value, which can be a Proxy that throws", async () => {
  const get = vi.fn();
  const value = { provide: "proxy", useValue: new Proxy({}, { get }) };
  const { app } = await start({ imports: [inMemory(), globalModule(value, BullExplorer, Mailer)] });
  const [core, root, own, queues] = app.get(ModulesContainer).values();
  get.mockClear();
  expect(() => checkImports(new Map([core, root, queues, own].entries()) as never)).toThrow(
    REFUSAL,
  );
  expect(get).not.toHaveBeenCalled();
});
