import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";
import { generateModule, MODULE_NAME } from "../../../../scripts/lua.ts";
import { TARGET } from "../../../language.ts";
import { findDefinitions } from "./definitions.ts";
import {
  type ChangedFile,
  findPackage,
  type Mutation,
  mutate,
  type Package,
  type PackageSource,
} from "./mutation.ts";

/** Programs for the workers, in a separate folder. */
export interface Programs {
  /** The worker, with the simulator and the unchanged core. */
  readonly worker: string;
  /** The core or the server check without one rule, in the order of the mutations. */
  readonly cores: readonly string[];
  remove(): Promise<void>;
}

/** Finds the sources of the packages. */
export class Sources {
  readonly #packages: URL;

  /** @param packages - The folder of all packages, ending with a slash. */
  constructor(packages: URL) {
    this.#packages = packages;
  }

  path(file: string): string {
    return fileURLToPath(new URL(file, this.#packages));
  }

  /** Reads all source files of a package. */
  async read(name: Package): Promise<PackageSource> {
    const root = this.path(`${name}/src/`);
    const names = (await readdir(root, { recursive: true })).filter(
      (name) => /\.(ts|lua)$/.test(name) && !name.endsWith(MODULE_NAME),
    );
    const texts = await Promise.all(names.map((name) => readFile(join(root, name), "utf8")));
    const files = new Map(names.map((name, index) => [name, texts[index] as string]));
    return {
      files,
      definitions: [...files].flatMap(([name, text]) => findDefinitions(name, text)),
    };
  }
}

/**
 * Builds the simulator, and a changed copy of a package for each mutation. The sources stay as they are.
 *
 * @throws Error if an anchor is not found.
 */
export async function buildPrograms(
  sources: Sources,
  mutations: readonly Mutation[],
): Promise<Programs> {
  const directory = await mkdtemp(join(tmpdir(), "redlatch-mutations-"));
  const remove = (): Promise<void> => rm(directory, { recursive: true });
  const bundle = async (name: string, entry: string, plugins: Plugin[] = []): Promise<string> => {
    const outfile = join(directory, `${name}.mjs`);
    await build({
      entryPoints: [sources.path(entry)],
      outfile,
      plugins,
      bundle: true,
      format: "esm",
      platform: "node",
      target: TARGET,
      logLevel: "error",
      alias: {
        "@redlatch/core/internal": sources.path("core/src/internal.ts"),
        "@redlatch/core": sources.path("core/src/index.ts"),
        "@redlatch/testing/simulator": sources.path("testing/src/simulator/index.ts"),
        "@redlatch/testing": sources.path("testing/src/index.ts"),
      },
    });
    return outfile;
  };
  try {
    const originals = {
      core: await sources.read("core"),
      connection: await sources.read("connection"),
    };
    const [worker, ...cores] = await Promise.all([
      bundle("worker", "../tests/core-tests/tools/mutations/worker.ts"),
      ...mutations.map((mutation, index) => {
        const name = findPackage(mutation);
        const plugin = patching(mutation, originals[name], sources);
        return bundle(`${name}-${index}`, `${name}/src/index.ts`, [plugin]);
      }),
    ]);
    return { worker, cores, remove };
  } catch (error) {
    await remove();
    throw error;
  }
}

/** Returns the module of the scripts, as it is generated with a changed Lua file. */
function regenerate({ files }: PackageSource, changed: ChangedFile): ChangedFile {
  const luaFiles = [...new Map(files).set(changed.file, changed.text)]
    .filter(([file]) => file.endsWith(".lua"))
    .map(([file, text]) => [file.slice("lua/".length), text] as const);
  return { file: `lua/${MODULE_NAME}`, text: generateModule(new Map(luaFiles)) };
}

/** An esbuild plugin that switches the rule off in the mutation's file. */
function patching(mutation: Mutation, original: PackageSource, sources: Sources): Plugin {
  const changed = mutate(mutation, original);
  const { file, text } = changed.file.endsWith(".lua") ? regenerate(original, changed) : changed;
  const path = sources.path(`${findPackage(mutation)}/src/${file}`);
  return {
    name: "mutation",
    setup({ onLoad }) {
      // The filter only matches files with this name. Calling the plugin for every file would take most of the time.
      onLoad({ filter: new RegExp(`/${basename(file, ".ts")}\\.ts$`) }, (args) => {
        if (args.path !== path) return undefined;
        return { contents: text, loader: "ts" };
      });
    },
  };
}
