import { builtinModules } from "node:module";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { convertV4MiniflareOptions, Miniflare } from "miniflare";
import { TARGET } from "../../language.ts";
import { consumer } from "./folders.ts";
import type { Said } from "./run-program.ts";

export interface WorkerOptions {
  readonly driver: string;
  /** @defaultValue "worker.mjs" */
  readonly program?: string;
  /** Whether the Worker can use Node's modules, such as sockets for TCP drivers. */
  readonly nodejsCompat: boolean;
}

const NODE_MODULES = builtinModules.flatMap((name) => [name, `node:${name}`]);

/** CommonJS drivers call this function to load Node's modules. */
const REQUIRE = `import { getBuiltinModule } from "node:process"; const require = getBuiltinModule;`;

type Ask = (told: unknown) => Promise<Said["results"]>;

/** Calls the Worker's `scheduled` handler, as a cron trigger does. */
type Trigger = (scheduledTime: Date) => Promise<void>;

/** Sends one request to a new Worker. */
export const runWorker = (options: WorkerOptions, told: unknown): ReturnType<Ask> =>
  withWorker(options, (ask) => ask(told));

/** Bundles the program like a Worker's build, and runs it in workerd. */
export async function withWorker<Value>(
  { driver, nodejsCompat, program = "worker.mjs" }: WorkerOptions,
  use: (ask: Ask, trigger: Trigger) => Promise<Value>,
): Promise<Value> {
  const complaints: string[] = [];
  const options = convertV4MiniflareOptions({
    cf: false,
    unsafeTriggerHandlers: true,
    handleStructuredLogs: ({ message }) => complaints.push(`${message}\n`),
    compatibilityDate: "2026-04-01",
    compatibilityFlags: nodejsCompat ? ["nodejs_compat"] : [],
    modules: [
      {
        type: "ESModule",
        path: "worker.mjs",
        contents: await bundle(program, driver, nodejsCompat),
      },
    ],
  });
  const miniflare = new Miniflare(options);
  const ask: Ask = async (told) => {
    const body = JSON.stringify(told);
    const response = await miniflare.dispatchFetch("http://worker.test/", { method: "POST", body });
    const text = await response.text();
    if (response.ok) return (JSON.parse(text) as Said).results;
    throw new Error(`the worker answered ${response.status}: ${text}\n${complaints.join("")}`);
  };
  const trigger: Trigger = async (scheduledTime) => {
    const url = `http://worker.test/cdn-cgi/local/scheduled?time=${scheduledTime.getTime()}`;
    const response = await miniflare.dispatchFetch(url);
    const text = await response.text();
    if (!response.ok) throw new Error(`the handler failed: ${text}\n${complaints.join("")}`);
  };
  try {
    return await use(ask, trigger);
  } finally {
    await miniflare.dispose();
  }
}

async function bundle(program: string, driver: string, nodejsCompat: boolean): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(consumer, program)],
    alias: { driver: join(consumer, dirname(program), `drivers/${driver}.mjs`) },
    bundle: true,
    write: false,
    format: "esm",
    target: TARGET,
    platform: "neutral",
    mainFields: ["module", "main"],
    conditions: ["workerd", "worker", "browser"],
    logLevel: "silent",
    // Without Node's modules, bundling has to fail if a driver needs them.
    ...(nodejsCompat && { external: NODE_MODULES, banner: { js: REQUIRE } }),
  });
  return outputFiles[0]!.text;
}
