import { connect } from "driver";
import { extendByOwner, Redlock, releaseByOwner, tryAcquireOrExtendByOwner } from "redlatch";

const CALLS = { extendByOwner, releaseByOwner, tryAcquireOrExtendByOwner };

/** A Worker that makes one call by owner in each request. */
export default {
  async fetch(request, _, context) {
    const { servers, call, ...options } = await request.json();
    const connections = await Promise.all(servers.map((server) => connect(server)));
    const nodes = connections.map(({ node }) => node);
    const redlock = new Redlock(nodes, {
      nodeTimeoutMs: 5_000,
      waitUntil: (promise) => context.waitUntil(promise),
    });
    const results = await CALLS[call](redlock, "a", { ...options, ttlMs: 600_000 });
    return Response.json({ results });
  },
};
