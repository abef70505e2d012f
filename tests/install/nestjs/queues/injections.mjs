import { LIBRARIES, start } from "./application.mjs";
import { EARLY_QUEUE, followAdvice, INJECTED_REGISTRAR, LATE_QUEUE } from "./layouts.mjs";

// `node injections.mjs LIBRARY` tries the layouts in which a module injects a queue. It follows the advice of a refusal,
// then that of a logged error, and prints what has happened as JSON.

const library = LIBRARIES[process.argv[2]];

/** Starts a layout. If it is refused, starts the layout that the refusal advises instead. */
async function startDespiteRefusal(layout) {
  const app = await start(library, layout).catch((error) => error);
  if (!(app instanceof Error)) return { app, layout };
  const advised = followAdvice(layout, app.message);
  return { app: await start(library, advised), layout: advised, refusal: app.message };
}

async function closeAndReport(app) {
  return { logged: app.loggedAtStart, jobs: await app.closeWithBacklog() };
}

async function tryLayout(original) {
  const { app, layout, refusal } = await startDespiteRefusal(original);
  const result = { refusal, ...(await closeAndReport(app)) };
  if (result.logged.length === 0) return result;

  const advised = followAdvice(layout, result.logged[0]);
  const fixed = await closeAndReport(await start(library, advised));
  const keepsDatabaseOpen = await (await start(library, advised)).closeDuringWork();
  return { ...result, fixed: { ...fixed, keepsDatabaseOpen } };
}

const layouts = [
  ...Object.entries(LATE_QUEUE).map(([name, layout]) => [name, layout, "late queue"]),
  ...Object.entries(EARLY_QUEUE).map(([name, layout]) => [name, layout, "early queue"]),
];
if (process.argv.includes("--registrar"))
  layouts.push(["the factory injects BullRegistrar", INJECTED_REGISTRAR, "late registrar"]);

const results = [];
for (const [name, layout, kind] of layouts) {
  const result = await tryLayout(layout).catch((cause) => {
    throw new Error(`The layout "${name}" has failed`, { cause });
  });
  results.push({ name, kind, ...result });
}
// The queues of a refused application stay connected.
process.stdout.write(JSON.stringify(results), () => process.exit());
