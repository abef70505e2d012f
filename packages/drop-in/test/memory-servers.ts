import { vi } from "vitest";
import { type CallScript, Failure, Holding, ServerList, toCoreSettings } from "../src/index.ts";
import { finish } from "./fake-time.ts";
import { createThreeClients } from "./memory-client.ts";

const callScript: CallScript = (client, method, ...args) => client[method](...args);

/** Three servers in memory, attached to a Redlock, and ways to lock on them. Needs fake time. */
export function createServers() {
  const clients = createThreeClients();
  const redlock = {};
  const onFailure = vi.fn();
  const servers = ServerList.attach(redlock, clients, callScript, onFailure);
  const attempt = (ttlMs = 10_000, keys = ["a"]) =>
    finish(Holding.attempt(servers, keys, toCoreSettings(ttlMs, 0.01)));
  async function acquire(ttlMs?: number, keys?: string[]): Promise<Holding> {
    const result = await attempt(ttlMs, keys);
    if (result instanceof Failure) throw result.createError();
    return result;
  }
  return { clients, redlock, servers, onFailure, attempt, acquire };
}

/** Returns the result of an operation that has to fail. */
export function toFailure(result: unknown): Failure {
  if (result instanceof Failure) return result;
  throw new Error("the operation has succeeded");
}
