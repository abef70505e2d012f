import { readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin as EsbuildPlugin } from "esbuild";
import type { Plugin } from "vitest/config";

const SUFFIX = ".bundle.js";

/** Returns the name under which `bundlePackages` serves a module together with the files that it imports. */
export const bundleOf = (source: string): string => source + SUFFIX;

const sourceOf = (id: string): string => id.slice(0, -SUFFIX.length);

/** The test servers find their programs from the place of each file, which a bundle would change. */
const keepUrls: EsbuildPlugin = {
  name: "keep URLs",
  setup({ onLoad }) {
    onLoad({ filter: /test-servers/ }, async ({ path }) => {
      const source = await readFile(path, "utf8");
      const url = JSON.stringify(pathToFileURL(path));
      return { contents: source.replaceAll("import.meta.url", url), loader: "default" };
    });
  },
};

/**
 * Creates a Vite plugin that bundles a module from its sources when a test imports it. Other packages stay imports.
 *
 * Vitest loads each file separately, and makes each use of an import the call of a getter. With bundles, a test file
 * starts in half the time, and a simulation takes a third less.
 */
export function bundlePackages(): Plugin {
  let usesBundles = true;
  return {
    name: "bundle packages",
    enforce: "pre",
    configureVitest({ vitest: { config } }) {
      // In these modes, vitest has to see which files a test imports.
      usesBundles = !(config.changed || config.related || config.watch || config.coverage.enabled);
    },
    resolveId(id) {
      if (!id.endsWith(SUFFIX)) return undefined;
      return usesBundles ? id : sourceOf(id);
    },
    load: (id) => (id.endsWith(SUFFIX) ? bundle(id) : undefined),
  };
}

async function bundle(id: string): Promise<{ code: string; map: string }> {
  const { outputFiles } = await build({
    entryPoints: [sourceOf(id)],
    absWorkingDir: dirname(id),
    outfile: id,
    write: false,
    bundle: true,
    packages: "external",
    format: "esm",
    target: "node20",
    sourcemap: "external",
    sourcesContent: false,
    plugins: [keepUrls],
  });
  const read = (path: string) => outputFiles.find((file) => file.path === path)!.text;
  return { code: read(id), map: read(`${id}.map`) };
}
