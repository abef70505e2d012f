// Jest's jsdom environment lacks these classes, already while the packages load.
delete globalThis.TextEncoder;
delete globalThis.TextDecoder;

const { Redlock } = require("redlatch");
const { memoryNode } = require("redlatch/testing");
require("redlatch/testing/conformance");
require("redlatch/testing/simulator");

const redlock = new Redlock([memoryNode()]);
redlock
  .using("Zürich", { owner: "🔒" }, () => redlock.inspect("Zürich"))
  .then(({ holder }) => console.log(holder.owner))
  .finally(() => redlock.close());
