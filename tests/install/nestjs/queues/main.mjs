import { LIBRARIES, start } from "./application.mjs";
import { followAdvice, isQueue, listLayouts, remove } from "./layouts.mjs";

// `node main.mjs LIBRARY` tries each layout with a queue of that library, and prints what has happened as JSON.

const library = LIBRARIES[process.argv[2]];

async function tryLayout(layout) {
  // This throws if the check refuses an application without a queue.
  await (await start(library, remove(layout, isQueue))).close();

  const app = await start(library, layout).catch((error) => error);
  if (!(app instanceof Error))
    return { logged: app.loggedAtStart, jobs: await app.closeWithBacklog() };

  const unchecked = await start(library, layout, { hidesProcessor: true });
  const jobsWithoutCheck = await unchecked.closeWithBacklog();
  const fixed = await start(library, followAdvice(layout, app.message));
  return {
    refusal: app.message,
    logged: fixed.loggedAtStart,
    jobsWithoutCheck,
    jobs: await fixed.closeWithBacklog(),
  };
}

const results = [];
for (const [name, layout] of listLayouts()) {
  const result = await tryLayout(layout).catch((cause) => {
    throw new Error(`The layout "${name}" has failed`, { cause });
  });
  results.push({ name, ...result });
}
// The queues of a refused application stay connected.
process.stdout.write(JSON.stringify(results), () => process.exit());
