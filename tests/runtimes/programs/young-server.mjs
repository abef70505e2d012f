import process from "node:process";
import { Redlock } from "redlatch";

// `young-server.mjs <settings>` tries one lock, and prints when it got that and what was reported. It ends by itself.
const { driver, url, timers } = JSON.parse(process.argv[2]);
const { connect } = await import(`./drivers/${driver}.mjs`);
const { mock } = timers === "fake" ? await import("node:test") : {};

// The test starts the server only now, because a runtime can take longer to start than the server stays young.
console.log("loaded");
for await (const _ of process.stdin);

const { node, close } = await connect({ url });
const redlock = new Redlock([node], { nodeTimeoutMs: 5_000 });
const reports = [];
redlock.on("nodeFailed", ({ cause }) => reports.push(cause.message));
mock?.timers.enable({ apis: ["setTimeout", "setInterval"] });
const result = await redlock.tryUsing("a", () => Date.now());
mock?.timers.reset();
console.log(JSON.stringify({ result, reports }));
await close();
