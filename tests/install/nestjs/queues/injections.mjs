import { LIBRARIES, start } from "./application.mjs";
import { EARLY_QUEUE, followAdvice, INJECTED_REGISTRAR, LATE_QUEUE } from "./layouts.mjs";

// `node injections.mjs LIBRARY` tries the layouts in which a module injects a queue. It follows the advice of a refusal,
// then that of a logged error, and prints what has happened as JSON.

const library = LIBRARIES[process.argv[2]];

async function tryLayout(layout) {
  const app = await start(library, layout).catch((error) => error);
  if (app instanceof Error)
    return { refusal: app.message, ...(await tryStarting(followAdvice(layout, app.message))) };
  return observe(app, layout);
}

const tryStarting = async (layout) => observe(await start(library, layout), layout);

async function observe(app, layout) {
  const result = { logged: app.loggedAtStart, jobs: await app.closeWithBacklog() };
  if (result.logged.length === 0) return result;
  const fixed = await start(library, followAdvice(layout, result.logged[0]));
  return {
    ...result,
    fixed: { logged: fixed.loggedAtStart, jobs: await fixed.closeWithBacklog() },
  };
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
