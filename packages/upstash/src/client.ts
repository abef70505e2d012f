/** The members by which the adapter recognises a `Redis` of `@upstash/redis`, from any of its entry points. */
export interface UpstashClient {
  createScript(script: string): unknown;
  pipeline(): unknown;
}

/** The HTTP client inside an Upstash client. Its members are private there. */
export interface HttpClient {
  readonly baseUrl: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly options: {
    readonly cache?: RequestCache;
    readonly keepAlive?: boolean;
  };
}

/**
 * Returns the HTTP client of an Upstash client. Looks at its members, so that the driver need not be imported.
 *
 * @throws TypeError if it is something else, or has no usable URL and token.
 */
export function asHttpClient(redis: unknown): HttpClient {
  const shape = Object(redis);
  const mistake = describeMismatch(shape, redis);
  if (mistake)
    throw new TypeError(
      `upstashNode takes a client of @upstash/redis, like new Redis({ url, token }), got ${mistake}`,
    );
  return shape.client;
}

/** The members that tell the libraries apart. They are read, because a lazy Proxy does not forward `in`. */
interface Shape {
  readonly client?: Partial<HttpClient>;
  readonly isCluster?: boolean;
  readonly isOpen?: boolean;
}

function describeMismatch(shape: Shape, redis: unknown): string | false {
  if (shape.isCluster !== undefined) return "ioredis: use @redlatch/ioredis";
  if (shape.isOpen !== undefined) return "node-redis: use @redlatch/redis";
  const { client } = shape;
  if (!client) {
    // Its class, not its text, which may be a URL with a password.
    const type = redis == null ? redis : (redis as object).constructor.name;
    return `${type}. For tests, use memoryNode() of @redlatch/testing`;
  }
  const { baseUrl, headers } = client;
  if (!headers) return "one over a Requester: use defineNode of @redlatch/core";
  // If `fetch` refuses a URL or header, its error repeats it, so both are checked here. Deno's error repeats the whole
  // URL, which may contain a token after a question mark.
  if (!/^https?:\/\/[^@\s?#]+$/.test(`${baseUrl}`) || !isUrl(`${baseUrl}`)) {
    return "one without a url like https://host, free of credentials";
  }
  return (
    !/^Bearer (?!undefined$)[!-~]+$/.test(`${headers["authorization"]}`) &&
    "one without a token, or with white space in it"
  );
}

/** Jest's jsdom has no `URL.canParse`. */
function isUrl(text: string): boolean {
  try {
    return Boolean(new URL(text));
  } catch {
    return false;
  }
}
