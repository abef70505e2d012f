import { once } from "node:events";
import { Agent, createServer, get, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished } from "vitest";
import { runBlock } from "./run-block.ts";

const { shutDown } = await runBlock<{ shutDown(server: Server, redlock: Redlock): Promise<void> }>(
  "README.md",
  "shut-down.ts",
);

it("the shutdown of the README refuses no request, although clients keep their connections busy", async () => {
  const redlock = new Redlock([memoryNode()], { nodeTimeoutMs: 2_000 });
  const server = createServer(async (_request, response) => {
    const status = await redlock.using("a", () => sleep(10, 200)).catch(() => 503);
    response.writeHead(status).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  const ask = () =>
    new Promise<unknown>((resolve) => {
      get({ host: "127.0.0.1", port, agent }, (response) =>
        response.resume().on("end", () => resolve(response.statusCode)),
      ).on("error", () => resolve("stopped"));
    });
  const clients = [1, 2, 3].map(async () => {
    let answer: unknown = 200;
    while (answer === 200) answer = await ask();
    return answer;
  });
  await ask();

  await shutDown(server, redlock);
  expect(await Promise.all(clients)).toEqual(["stopped", "stopped", "stopped"]);
});
