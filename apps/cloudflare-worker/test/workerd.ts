import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { type BuildOptions, build } from "esbuild";
import { convertV4MiniflareOptions, Miniflare, type V4MiniflareOptions } from "miniflare";
import { TARGET } from "../../../tests/language.ts";

const COMPATIBILITY = {
  compatibilityDate: "2026-04-01",
  compatibilityFlags: ["enable_request_signal"],
};

/** The app in workerd, behind a sender that can hang up. */
export class Workerd implements AsyncDisposable {
  /** What the Worker logged. */
  readonly log: string[] = [];
  readonly #miniflare: Miniflare;

  private constructor(
    app: string,
    sender: string,
    bindings: Record<string, string>,
    compatibilityFlags: string[],
  ) {
    this.#miniflare = startMiniflare({
      handleStructuredLogs: ({ message }) => this.log.push(`${message}\n`),
      workers: [
        { name: "sender", ...worker(sender), serviceBindings: { APP: "app" } },
        { name: "app", ...worker(app), bindings, compatibilityFlags },
      ],
    });
  }

  /** @param edit - Changes the bundle of the app. */
  static async start(
    bindings: Record<string, string>,
    edit = (code: string) => code,
  ): Promise<Workerd> {
    const app = edit(await bundle("probe.ts"));
    return Workerd.startBundle(app, bindings, COMPATIBILITY.compatibilityFlags);
  }

  /** Starts any bundled Worker in place of the app. */
  static async startBundle(
    app: string,
    bindings: Record<string, string>,
    compatibilityFlags: string[],
  ): Promise<Workerd> {
    const workerd = new Workerd(app, await bundle("sender.ts"), bindings, compatibilityFlags);
    await workerd.#miniflare.ready;
    return workerd;
  }

  async deliver(id: string, more: Record<string, string> = {}) {
    const response = await this.#miniflare.dispatchFetch("http://app.test/webhooks/shop", {
      method: "POST",
      body: JSON.stringify({ id }),
      headers: { "content-type": "application/json", "webhook-id": id, ...more },
    });
    const { status, headers } = response;
    const { outcome } = status === 299 ? { outcome: "" } : ((await response.json()) as Answer);
    return {
      status,
      outcome,
      retryAfter: headers.get("retry-after"),
      isolate: headers.get("x-isolate"),
    };
  }

  /** Delivers this body, and returns the status. A stream is sent without a Content-Length. */
  async deliverBody(id: string, body: Blob | ReadableStream): Promise<number> {
    const url = new URL("/webhooks/shop", await this.#miniflare.ready);
    const request = {
      method: "POST",
      headers: { "webhook-id": id },
      body,
      duplex: "half",
    } as const;
    return (await fetch(url, request)).status;
  }

  /** Delivers, and hangs up when `when` resolves. */
  async hangUp(id: string, when: Promise<unknown>): Promise<void> {
    const server = createServer((_, response) => void when.then(() => response.end()));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    const { status } = await this.deliver(id, { "hang-up": `http://127.0.0.1:${port}/` });
    server.close();
    if (status !== 299) throw new Error(`the sender got an answer, ${status}, before it hung up`);
  }

  async request(method: string, path: string, headers: Record<string, string> = {}) {
    return this.#miniflare.dispatchFetch(`http://app.test${path}`, { method, headers });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#miniflare.dispose();
  }
}

interface Answer {
  readonly outcome: string;
}

/** Without `cf: false`, Miniflare would download the data for `request.cf`. */
export const startMiniflare = (options: V4MiniflareOptions): Miniflare =>
  new Miniflare(convertV4MiniflareOptions({ ...options, cf: false }));

export const worker = (contents: string) => ({
  ...COMPATIBILITY,
  modules: [{ type: "ESModule" as const, path: "worker.mjs", contents }],
});

const WORKERS = fileURLToPath(new URL("workers/", import.meta.url));

export const bundle = (file: string): Promise<string> =>
  bundleInput({ entryPoints: [WORKERS + file] });

export const bundleText = (contents: string): Promise<string> =>
  bundleInput({ stdin: { contents, loader: "ts", resolveDir: WORKERS } });

/** Bundles as wrangler does: with the packages as they are built. */
async function bundleInput(input: Pick<BuildOptions, "entryPoints" | "stdin">): Promise<string> {
  const { outputFiles } = await build({
    ...input,
    bundle: true,
    write: false,
    format: "esm",
    target: TARGET,
    platform: "neutral",
    mainFields: ["module", "main"],
    conditions: ["workerd", "worker", "browser"],
    external: ["cloudflare:workers"],
    logLevel: "silent",
  });
  return outputFiles[0]!.text;
}
