import "reflect-metadata";
import { NestFactory } from "@nestjs/core";
import { Test } from "@nestjs/testing";
import { Redlock } from "redlatch";
import { memoryNode } from "redlatch/testing";
import { LIBRARIES, start } from "./application.mjs";
import { LATE_QUEUE } from "./layouts.mjs";

// `node ways-to-start.mjs` starts a harmful layout in several ways, all in one process, and prints as JSON how many
// errors each has logged.

const compile = (root, { logger }, edit = (builder) => builder) =>
  edit(Test.createTestingModule({ imports: [root] }).setLogger(logger)).compile();
const override = (builder) =>
  builder.overrideProvider(Redlock).useValue(new Redlock([memoryNode()]));

/** Behind a Proxy, the methods of a Map throw, which would break Nest itself. */
const instanceDecorator = (provider) =>
  typeof provider === "object" && provider && !(provider instanceof Map)
    ? new Proxy(provider, {})
    : provider;

const WAYS = {
  context: (root, options) => NestFactory.createApplicationContext(root, options),
  http: async (root, options) => (await NestFactory.create(root, options)).init(),
  async microservice(root, options) {
    const app = await NestFactory.createMicroservice(root, {
      ...options,
      options: { host: "127.0.0.1", port: 0 },
    });
    await app.init();
    await app.listen();
    return app;
  },
  instrumented: (root, options) =>
    WAYS.context(root, { ...options, instrument: { instanceDecorator } }),
  test: async (root, options) => (await compile(root, options)).init(),
  overridden: async (root, options) => (await compile(root, options, override)).init(),
};

const layout = LATE_QUEUE["the factory injects the queue"];
const results = {};
for (const [name, create] of Object.entries(WAYS)) {
  const app = await start(LIBRARIES["@nestjs/bull"], layout, { create });
  results[name] = app.loggedAtStart.length;
  await app.closeWithBacklog();
}
process.stdout.write(JSON.stringify(results), () => process.exit());
