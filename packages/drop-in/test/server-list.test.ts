import { expect, it, vi } from "vitest";
import { Holding, ServerList, toCoreSettings } from "../src/index.ts";
import { finish, useFakeTime } from "./fake-time.ts";
import { MemoryClient } from "./memory-client.ts";
import { createServers } from "./memory-servers.ts";

useFakeTime();

it("a Redlock keeps its list of servers until its clients change or it quits", async () => {
  const { redlock, clients, servers } = createServers();
  expect(ServerList.of(redlock, new Set(clients))).toBe(servers);
  const fewer = ServerList.of(redlock, clients.slice(0, 2));
  expect(fewer.clients).toHaveLength(2);
  expect(ServerList.of(redlock, clients.slice(0, 2))).toBe(fewer);
  await finish(fewer.close());
  expect(ServerList.of(redlock, clients.slice(0, 2))).not.toBe(fewer);
});

it("the failures of a new client reach the same listener, and its vote names it", async () => {
  const { redlock, clients, onFailure } = createServers();
  const added = new MemoryClient();
  added.failing = /ACQUIRE/;
  const servers = ServerList.of(redlock, [clients[0], added, clients[2]]);
  const { votes } = await finish(Holding.attempt(servers, ["a"], toCoreSettings(10_000, 0.01)));
  expect(onFailure.mock.calls).toEqual([[new Error("MUTEX_ACQUIRE has failed")]]);
  expect(votes.find(({ outcome }) => outcome === "failed")?.node).toBe("client 2");
});

it("a Redlock's list of servers is no visible property", () => {
  expect({ ...createServers().redlock }).toStrictEqual({});
});

it("closing waits for an answer that is on its way", async () => {
  const { clients, servers, acquire } = createServers();
  clients[0].delayMs = 400;
  await acquire();
  await finish(servers.close());
  expect(performance.now()).toBe(400);
});

it("closing waits for at most a second", async () => {
  const { servers } = createServers();
  vi.spyOn(servers.nodeGroup.background, "close").mockReturnValue(new Promise(() => {}));
  await finish(servers.close());
  expect(performance.now()).toBe(1_000);
});

it("a refusal is no failure of a server", async () => {
  const { onFailure, acquire, attempt } = createServers();
  await acquire();
  await attempt();
  expect(onFailure).not.toHaveBeenCalled();
});
