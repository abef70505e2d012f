import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

/** What an ETag says: `contents` are hashed, as in S3, or each `write` gets a new one, as in Azure. */
export type EtagKind = "contents" | "write";

export interface ObjectStore extends AsyncDisposable {
  readonly url: string;
}

interface StoredObject {
  readonly body: string;
  readonly etag: string;
  readonly metadata: Readonly<Record<string, string>>;
}

interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/**
 * An HTTP server that stores objects: GET, PUT and DELETE with `x-amz-meta-…`, and the preconditions If-Match
 * and If-None-Match of RFC 9110, section 13. Each request is evaluated and carried out in one turn, once its body is
 * there. Like S3, and unlike the RFC, it answers 404 to an If-Match on what does not exist.
 */
export async function startObjectStore(kind: EtagKind): Promise<ObjectStore> {
  const objects = new Map<string, StoredObject>();
  let writes = 0;

  const computeEtag = (body: string): string => {
    const identity = kind === "contents" ? body : String(++writes);
    return `"${createHash("md5").update(identity).digest("hex")}"`;
  };

  function answerTo({ method, url = "/", headers }: IncomingMessage, body: string): Answer {
    const found = objects.get(url);
    if (method === "GET") {
      if (!found) return { status: 404 };
      return { status: 200, headers: { etag: found.etag, ...found.metadata }, body: found.body };
    }
    if (method !== "PUT" && method !== "DELETE") return { status: 405 };
    const refusal = failedPrecondition(headers, found);
    if (refusal) return { status: refusal };
    if (method === "DELETE") return { status: objects.delete(url) ? 204 : 404 };
    const etag = computeEtag(body);
    objects.set(url, { body, etag, metadata: readMetadata(headers) });
    return { status: 200, headers: { etag } };
  }

  const server = createServer(async (request, response) => {
    const { status, headers, body } = answerTo(request, await text(request));
    response.writeHead(status, headers).end(body);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.asyncDispose]: async () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

/** The status of a precondition that does not hold, if one does not. */
function failedPrecondition(
  headers: IncomingHttpHeaders,
  found: StoredObject | undefined,
): number | undefined {
  const match = headers["if-match"];
  if (match !== undefined) {
    if (!found) return 404;
    // A strong comparison: a weak tag, W/"…", is never equal.
    if (match !== "*" && !splitTags(match).includes(found.etag)) return 412;
  }
  const noneMatch = headers["if-none-match"];
  if (noneMatch === undefined || !found) return undefined;
  const tags = splitTags(noneMatch).map((tag) => tag.replace(/^W\//, ""));
  return noneMatch === "*" || tags.includes(found.etag) ? 412 : undefined;
}

const splitTags = (list: string): string[] => list.split(",").map((tag) => tag.trim());

const readMetadata = (headers: IncomingHttpHeaders): Record<string, string> =>
  Object.fromEntries(
    Object.entries(headers)
      .filter(([name]) => name.startsWith("x-amz-meta-"))
      .map(([name, value]) => [name, String(value)]),
  );
