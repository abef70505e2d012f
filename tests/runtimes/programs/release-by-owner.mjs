import process from "node:process";
import { createInterface } from "node:readline";
import { Redlock, releaseByOwner, tryAcquireOrExtendByOwner } from "redlatch";

// Makes one call by owner for each line of its input, and prints the result. The argument is JSON.
// It neither closes its Redlock nor calls process.exit(), so background work could keep it alive.
const { driver, servers } = JSON.parse(process.argv[2]);
const { connect } = await import(`./drivers/${driver}.mjs`);
const connections = await Promise.all(servers.map((server) => connect(server)));
const redlock = new Redlock(
  connections.map(({ node }) => node),
  { nodeTimeoutMs: 5_000 },
);

const options = { owner: "tab", ttlMs: 600_000 };
const CALLS = {
  take: (name) => tryAcquireOrExtendByOwner(redlock, name, options),
  release: (name) => releaseByOwner(redlock, name, { ...options, outageWaitMs: 60_000 }),
};

for await (const line of createInterface({ input: process.stdin })) {
  const [call, name] = line.split(" ");
  console.log(await CALLS[call](name));
}
for (const { close } of connections) close();
