import process from "node:process";
import { takeLock } from "./take-lock.mjs";

// `one-lock.mjs <settings>` takes one lock, and prints what a rival gets meanwhile and afterwards. It ends by itself.
const { driver, servers } = JSON.parse(process.argv[2]);
const { connect } = await import(`./drivers/${driver}.mjs`);
const results = await takeLock(connect, servers);
console.log(JSON.stringify(results));
