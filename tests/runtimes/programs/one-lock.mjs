import process from "node:process";
import { Redlock } from "@redlatch/core";

// `one-lock.mjs <settings>` takes one lock, and prints what a rival gets meanwhile and afterwards. It ends by itself.
const { driver, servers } = JSON.parse(process.argv[2]);
const { connect } = await import(`./drivers/${driver}.mjs`);
const connections = await Promise.all(servers.map((server) => connect(server)));
const nodes = connections.map(({ node }) => node);
const options = { ttlMs: 60_000, nodeTimeoutMs: 20_000 };
const [holder, rival] = [new Redlock(nodes, options), new Redlock(nodes, options)];

const meanwhile = await holder.using("a", () => rival.tryUsing("a", () => "locked"));
const afterwards = await rival.using("a", () => "locked");
console.log(JSON.stringify({ version: process.versions.node, meanwhile, afterwards }));

await Promise.all([holder.close(), rival.close()]);
await Promise.all(connections.map(({ close }) => close()));
