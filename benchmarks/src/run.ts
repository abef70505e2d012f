import { main } from "./main.ts";

// An error that a library leaves unhandled must not end the run.
process.on("uncaughtException", (error) => console.warn(`  unhandled: ${error}`));

// The results are written, so the process need not wait for what libraries have left.
process.exit(await main(process.argv.slice(2)));
