import { connect } from "driver";
import { Redlock, runScheduled } from "redlatch";

let servers;
const results = [];

/** A Worker with a cron trigger. A request names the servers, and gets the results so far. */
export default {
  async fetch(request) {
    servers = await request.json();
    return Response.json({ results });
  },

  async scheduled(controller) {
    const connections = await Promise.all(servers.map((server) => connect(server)));
    const redlock = new Redlock(
      connections.map(({ node }) => node),
      { nodeTimeoutMs: 5_000 },
    );
    const run = String(Math.floor(controller.scheduledTime / 60_000));
    const result = await runScheduled(redlock, "cleanup", run, () => "ran");
    results.push(result.ran === true ? result.value : result.reason);
  },
};
