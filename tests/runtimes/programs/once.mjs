import process from "node:process";
import { storeValue } from "./store-value.mjs";

// `once.mjs <settings>` stores a value with `once`, and prints what the next call gets.
const told = JSON.parse(process.argv[2]);
const { connect } = await import(`./drivers/${told.driver}.mjs`);
console.log(JSON.stringify(await storeValue(connect, told)));
