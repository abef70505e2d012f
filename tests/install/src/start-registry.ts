import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

/** A package registry with packed files as they will be published. */
export interface Registry extends AsyncDisposable {
  readonly url: string;
  /** The paths that were requested. */
  readonly requests: readonly string[];
  /** The line of an `.npmrc` that lets package managers use it for the scope `@redlatch`. */
  readonly setting: string;
}

/**
 * Serves packages of this repository.
 *
 * @param archives - The packed files, by the folders of the packages.
 */
export async function startRegistry(archives: ReadonlyMap<string, string>): Promise<Registry> {
  const answers = new Map<string, string | Buffer>();
  const requests: string[] = [];
  const server = createServer((request, response) => {
    const path = decodeURIComponent(request.url ?? "");
    requests.push(path);
    const answer = answers.get(path);
    response.writeHead(answer ? 200 : 404).end(answer);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  for (const [folder, archive] of archives) {
    const { devDependencies: _, ...manifest } = JSON.parse(
      readFileSync(join(folder, "package.json"), "utf8"),
    );
    const { name, version } = manifest;
    const content = readFileSync(archive);
    const integrity = `sha512-${createHash("sha512").update(content).digest("base64")}`;
    const dist = { tarball: `${url}/${name}.tgz`, integrity };
    const versions = { [version]: { ...manifest, dist } };
    answers.set(`/${name}`, JSON.stringify({ name, "dist-tags": { latest: version }, versions }));
    answers.set(`/${name}.tgz`, content);
  }
  return {
    url,
    requests,
    setting: `@redlatch:registry=${url}`,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
