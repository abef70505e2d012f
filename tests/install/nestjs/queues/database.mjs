import { LIBRARIES, start } from "./application.mjs";
import { DATABASE_LAYOUTS, followAdvice, REFUSED_DATABASE_LAYOUTS } from "./layouts.mjs";

// `node database.mjs` prints for each layout whether the database stays open for running work at shutdown, as JSON.
// With `--refused`, it does so after following the advice of each layout's refusal.

const library = LIBRARIES["@nestjs/bullmq"];

async function followRefusal(layout) {
  const refusal = await start(library, layout).catch((error) => error);
  if (!(refusal instanceof Error)) throw new Error(`Not refused: ${JSON.stringify(layout)}`);
  return followAdvice(layout, refusal.message);
}

const isRefused = process.argv.includes("--refused");
const layouts = isRefused ? REFUSED_DATABASE_LAYOUTS : DATABASE_LAYOUTS;
const results = {};
for (const [name, layout] of Object.entries(layouts)) {
  const app = await start(library, isRefused ? await followRefusal(layout) : layout);
  results[name] = await app.closeDuringWork();
}
process.stdout.write(JSON.stringify(results), () => process.exit());
