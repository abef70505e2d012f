import { isFetchAtMostOnce } from "@redlatch/connection";
import type { RedisNode } from "@redlatch/core";
import { markConnectionLost } from "@redlatch/core/internal";
import type { Address } from "./address.ts";
import type { Link } from "./link.ts";

/** Connects to a database by Upstash's REST API. */
export function openRestLink(address: Address): Link {
  const { password: token = "" } = address.options;
  const requests = new Set<AbortController>();
  const send: RedisNode["send"] = async (command, { signal }) => {
    const request = new AbortController();
    const abort = (): void => request.abort();
    requests.add(request);
    signal.addEventListener("abort", abort);
    // As in the library's adapter, so that the core tries again after an ordinary end of a kept-alive connection.
    const throwAsLost = (error: Error): never => {
      throw request.signal.aborted ? error : markConnectionLost(error);
    };
    try {
      const response = await fetch(address.target, {
        method: "POST",
        headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        body: JSON.stringify(command),
        redirect: "error",
        signal: request.signal,
      }).catch(throwAsLost);
      const { result, error } = parseBody(await response.text().catch(throwAsLost));
      if (response.ok && result !== undefined) return result;
      throw new Error(
        typeof error === "string" ? error.replaceAll(token, "***") : `HTTP ${response.status}`,
      );
    } finally {
      requests.delete(request);
      signal.removeEventListener("abort", abort);
    }
  };
  // The name and the timeout are those of the library's adapter.
  const node = {
    name: new URL(address.target).host,
    timeoutMs: 1_000,
    atMostOnce: isFetchAtMostOnce(),
    send,
  };
  return {
    address,
    node,
    minReplicas: 0,
    findShards: async () => [node],
    openDatabase0: () => openRestLink(address),
    close() {
      for (const request of requests) request.abort();
    },
  };
}

/** A proxy may answer with a page that is not JSON. */
function parseBody(text: string): { readonly result?: unknown; readonly error?: unknown } {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
