import process from "node:process";
import { Redlock, runScheduled } from "redlatch";

// Prints the minute and the result of each run of a job that is due each minute. The argument is JSON.
const { driver, servers, code } = JSON.parse(process.argv[2]);
const { connect } = await import(`./drivers/${driver}.mjs`);
const connections = await Promise.all(servers.map((server) => connect(server)));
const redlock = new Redlock(
  connections.map(({ node }) => node),
  { nodeTimeoutMs: 5_000 },
);

async function start(run) {
  const result = await runScheduled(redlock, "cleanup", run, () => {});
  console.log(run, result.ran === true ? "ran" : result.reason);
}

// The code is the callback from the guide's table of schedulers.
const callback = new Function("start", `return ${code}`)(start);
if (globalThis.Bun) globalThis.Bun.cron("* * * * *", callback);
else globalThis.Deno.cron("cleanup", "* * * * *", callback);
