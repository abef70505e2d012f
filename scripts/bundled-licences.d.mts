import type { Metafile } from "esbuild";

export function writeBundledLicences(packageFolder: string, metafiles: readonly Metafile[]): void;
