import "./register.mjs";

// An error that a library leaves unhandled must not end the run.
process.on("uncaughtException", (error) => console.warn(`  unhandled: ${error}`));

const { main } = await import("./main.ts");
// The results are written, so the process need not wait for what libraries have left.
process.exit(await main(process.argv.slice(2)));
