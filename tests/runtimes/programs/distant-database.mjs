import { connect } from "driver";
import { Redlock } from "redlatch";

let redlock;
const failedNodes = [];

/** A Worker that takes three locks in each request, and answers when their background work has ended. */
export default {
  async fetch(request) {
    const { servers, job } = await request.json();
    if (!redlock) {
      const nodes = servers.map((server) => connect(server).node);
      redlock = new Redlock(nodes, { nodeTimeoutMs: 2_000 });
      redlock.on("nodeFailed", ({ node }) => failedNodes.push(node));
    }
    const background = [];
    const waitUntil = (work) => background.push(work);
    const calls = [1, 2, 3].map(async (step) => {
      await new Promise((resolve) => setTimeout(resolve, step * 20));
      return (await redlock.tryUsing(`${job}:${step}`, { waitUntil }, () => {})).ran;
    });
    const ran = await Promise.all(calls);
    await Promise.all(background);
    return Response.json({ results: { ran, failedNodes } });
  },
};
