import process from "node:process";
import { createInterface } from "node:readline";
import { inspect } from "node:util";
import { Redlock } from "redlatch";

// `remote.mjs <driver>` runs the calls of src/remote.ts: one line of JSON for each call, and one for each answer.
// It never calls process.exit(), so a connection that stays open keeps it alive.
const { connect } = await import(`./drivers/${process.argv[2]}.mjs`);
const clients = new Map();

/** Everything that a log could show of a value. */
const show = (value) =>
  [inspect(value, { depth: 9, showHidden: true }), globalThis.Bun?.inspect(value)].join("\n");

function createClient(servers, options) {
  const nodes = servers.map((server) => connect(server).node);
  const redlock = new Redlock(nodes, options);
  const [node] = nodes;
  const leases = new Map();
  const subscriptions = [];
  let heard = 0;
  const nodeEvents = [];
  const send = (command) =>
    node.send(command, { key: command[1] ?? "", signal: new AbortController().signal });
  return {
    describe: () => ({ ...node, shown: show(node) }),
    async acquire(resource, options) {
      const lease = await redlock.acquire(resource, options);
      leases.set(resource, lease);
      return lease.token;
    },
    release: (resource) => leases.get(resource).release(),
    send: (...command) => send(command),
    sendAll: (commands) => Promise.all(commands.map(send)),
    subscribe: async (channel) =>
      void subscriptions.push(await node.subscribe(channel, () => heard++)),
    unsubscribe: () => subscriptions.pop()(),
    countMessages: () => heard,
    recordNodeEvents() {
      for (const name of /** @type {const} */ (["nodeFailed", "nodeRecovered"]))
        redlock.on(name, () => nodeEvents.push(name));
    },
    listNodeEvents: () => nodeEvents,
    async close() {
      await redlock.close();
      for (const node of nodes) node.close();
    },
  };
}

async function run({ client, method, args }) {
  try {
    if (method !== "create") return { value: await clients.get(client)[method](...args) };
    clients.set(client, createClient(...args));
    return {};
  } catch (error) {
    const { name, message, code } = error;
    return { error: { name, message, code, shown: show(error) } };
  }
}

createInterface({ input: process.stdin }).on("line", async (line) => {
  const call = JSON.parse(line);
  process.stdout.write(`${JSON.stringify({ id: call.id, ...(await run(call)) })}\n`);
});
