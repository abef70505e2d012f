import { LIBRARIES, start } from "./application.mjs";
import { DATABASE_LAYOUTS } from "./layouts.mjs";

// `node database.mjs` prints for each layout whether the database stays open for running work at shutdown, as JSON.

const results = {};
for (const [name, layout] of Object.entries(DATABASE_LAYOUTS)) {
  const app = await start(LIBRARIES["@nestjs/bull"], layout);
  results[name] = await app.closeDuringWork();
}
process.stdout.write(JSON.stringify(results), () => process.exit());
