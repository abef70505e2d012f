/** Something that programs can import, and the path of its source. */
export interface Module {
  readonly name: string;
  readonly source: string;
}

export function listPackages(checkout?: string): string[];
export function listModules(checkout?: string): (Module & { readonly isPrivate: boolean })[];
export function listRedlatchModules(): (Module & {
  readonly original: string;
  readonly file: string;
})[];
export function toAliases(modules: readonly Module[]): Record<string, string>;
