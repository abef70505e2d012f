import "reflect-metadata";
import { fileURLToPath } from "node:url";
import {
  type LoggerService,
  Module,
  type ModuleMetadata,
  type NestApplicationOptions,
  type Type,
} from "@nestjs/common";
import { type AbstractHttpAdapter, NestFactory } from "@nestjs/core";
import { Redlock } from "@redlatch/core";
import { RedlockModule, type RedlockModuleOptions } from "@redlatch/nestjs";
import { type RealServer, startServers } from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { onTestFinished } from "vitest";
import { runBlock } from "../../core-tests/test/docs/run-block.ts";

const CACHE = fileURLToPath(new URL("../.cache", import.meta.url));

let importCount = 0;

/** Each import gets its own folder, because a cached module would ignore `edit`. */
export const importBlock = <Exports>(name: string, edit?: (code: string) => string) =>
  runBlock<Exports>("docs/guides/nestjs.md", name, `${CACHE}/${importCount++}`, edit);

/** Imports an example from the JSDoc in a source file of the package. */
export const importExample = <Exports>(file: string, name: string) =>
  runBlock<Exports>(`packages/nestjs/src/${file}`, name, `${CACHE}/${importCount++}`);

/** Applies decorators as TypeScript does if they are written in this order. */
export function decorate({ prototype }: Type, method: string, ...decorators: unknown[]): void {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, method);
  const decorated = Reflect.decorate(
    decorators as MethodDecorator[],
    prototype,
    method,
    descriptor,
  );
  Object.defineProperty(prototype, method, decorated);
}

/** A decorator of another library, such as one for transactions, which calls `around` in place of the method. */
export const wrapWith =
  (around: (callMethod: () => unknown) => unknown): MethodDecorator =>
  (_prototype, _key, descriptor: PropertyDescriptor) => {
    const method = descriptor.value;
    descriptor.value = function (this: unknown, ...args: unknown[]) {
      return around(() => method.apply(this, args));
    };
  };

export const inMemory = (options: Partial<RedlockModuleOptions> = {}) =>
  RedlockModule.forRoot({ nodes: [memoryNode()], ...options });

export async function startRedis(): Promise<RealServer> {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  return pool.servers[0]!;
}

function createRoot(metadata: ModuleMetadata): Type {
  class AppModule {}
  Module(metadata)(AppModule);
  return AppModule;
}

/** Starts an application without a server, and closes it after the test. `logged` collects what it logs. */
export async function start(metadata: ModuleMetadata, more: NestApplicationOptions = {}) {
  const logged: string[] = [];
  const keep = (level: string) => (message: unknown) => logged.push(`${level}: ${message}`);
  const logger: LoggerService = { log: keep("log"), warn: keep("warn"), error: keep("error") };
  const options = { logger, abortOnError: false, ...more };
  const app = await NestFactory.createApplicationContext(createRoot(metadata), options);
  onTestFinished(() => app.close());
  return { app, redlock: app.get(Redlock), logged };
}

/** Starts an application with an HTTP server, and closes it after the test. */
export async function serve(metadata: ModuleMetadata, adapter: AbstractHttpAdapter) {
  const options = { logger: false, abortOnError: false } as const;
  const app = await NestFactory.create(createRoot(metadata), adapter, options);
  onTestFinished(() => app.close());
  await app.listen(0, "127.0.0.1");
  return { app, redlock: app.get(Redlock), url: await app.getUrl() };
}
