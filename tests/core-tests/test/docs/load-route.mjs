// Loads a module, as a framework does while it builds. Fails before the module can open a connection.
import { Socket } from "node:net";

/** @returns {never} */
function fail() {
  console.error("the module connects while it is loaded");
  process.exit(1);
}

Socket.prototype.connect = fail;
globalThis.fetch = fail;
await import(process.argv[2]);
