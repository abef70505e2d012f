import { type ArgumentsHost, Controller, Get, Module, UseInterceptors } from "@nestjs/common";
import { APP_FILTER, NestFactory } from "@nestjs/core";
import {
  ClientProxyFactory,
  MessagePattern,
  type TcpOptions,
  Transport,
} from "@nestjs/microservices";
import { ExpressAdapter } from "@nestjs/platform-express";
import { Redlock } from "@redlatch/core";
import { currentLease, Locked, RedlockHttpInterceptor } from "@redlatch/nestjs";
import { freePort } from "@redlatch/test-servers";
import { firstValueFrom } from "rxjs";
import { expect, it, onTestFinished, vi } from "vitest";
import { decorate, inMemory, serve } from "./application.ts";

// guide.test.ts has the statuses on Express and Fastify, with a real server.

class Routes {
  async get(): Promise<unknown> {
    return this.work();
  }
  work(): unknown {
    return "done";
  }
}
const locked = Locked("a", { waitMs: 0 });
decorate(Routes, "get", Get(), MessagePattern("get"), locked);
Controller()(Routes);

class InterceptedRoutes extends Routes {}
UseInterceptors(RedlockHttpInterceptor)(InterceptedRoutes);
Controller()(InterceptedRoutes);

const serveRoutes = (routes: typeof Routes) =>
  serve({ imports: [inMemory()], controllers: [routes] }, new ExpressAdapter());

it("without the interceptor, a route that cannot get its lock answers 500", async () => {
  const { redlock, url } = await serveRoutes(Routes);
  expect(await redlock.using("a", () => fetch(url))).toHaveProperty("status", 500);
});

it("the interceptor answers 503 after the Redlock has closed", async () => {
  const { redlock, url } = await serveRoutes(InterceptedRoutes);
  await redlock.close();
  const response = await fetch(url);
  expect([response.status, await response.json()]).toEqual([
    503,
    { statusCode: 503, message: "Service Unavailable", code: "CLOSED" },
  ]);
});

it("the interceptor leaves a lost lock, and an error of another library, at 500", async () => {
  const { app, redlock, url } = await serveRoutes(InterceptedRoutes);
  vi.spyOn(app.get(InterceptedRoutes), "work")
    .mockImplementationOnce(() => redlock.forceRelease("a"))
    .mockRejectedValueOnce(Object.assign(new Error("socket"), { code: "CLOSED" }));
  expect(await fetch(url)).toHaveProperty("status", 500);
  expect(await fetch(url)).toHaveProperty("status", 500);
});

it("the interceptor answers 503, without the route's value, if the route returns because the Redlock closes", async () => {
  const { app, redlock, url } = await serveRoutes(InterceptedRoutes);
  vi.spyOn(app.get(InterceptedRoutes), "work").mockImplementation(async () => {
    const { signal } = currentLease();
    void redlock.close();
    await expect.poll(() => signal.aborted).toBe(true);
    return "half of it";
  });
  const response = await fetch(url);
  expect([response.status, await response.json()]).toEqual([
    503,
    { statusCode: 503, message: "Service Unavailable", code: "CLOSED" },
  ]);
});

it("an exception filter receives an HttpException whose cause is the refusal", async () => {
  const filter = { catch: vi.fn((_: unknown, host: ArgumentsHost) => host.getArgByIndex(1).end()) };
  const providers = [{ provide: APP_FILTER, useValue: filter }];
  const metadata = { imports: [inMemory()], controllers: [InterceptedRoutes], providers };
  const { redlock, url } = await serve(metadata, new ExpressAdapter());
  await redlock.using("a", () => fetch(url));
  expect(filter.catch.mock.lastCall![0]).toMatchObject({
    status: 409,
    cause: { code: "RESOURCE_HELD" },
  });
});

it("with the interceptor, the filter of a microservice receives the original error", async () => {
  class AppModule {}
  Module({ imports: [inMemory()], controllers: [InterceptedRoutes] })(AppModule);
  const options = { host: "127.0.0.1", port: await freePort() };
  const app = await NestFactory.createMicroservice<TcpOptions>(AppModule, {
    options,
    logger: false,
  });
  onTestFinished(() => app.close());
  app.useGlobalFilters({ catch: async (error: Error) => error.name });
  await app.listen();
  const client = ClientProxyFactory.create({ transport: Transport.TCP, options });
  onTestFinished(() => client.close());
  const get = () => firstValueFrom(client.send("get", {}));

  expect(await get()).toBe("done");
  expect(await app.get(Redlock).using("a", get)).toBe("ResourceHeldError");
});
