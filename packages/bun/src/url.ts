const TCP = ["redis:", "rediss:", "redis+tls:", "valkey:", "valkeys:"];
const UNIX = ["redis+unix:", "redis+tls+unix:"];

/** Where a URL leads. */
export interface Target {
  /** The URL for Bun, with the credentials. */
  readonly href: string;
  /** `host:port`, or the path of a socket. */
  readonly server: string;
  readonly database: number;
}

/**
 * Refuses each URL for which Bun would choose a server or a database by itself. The errors show no part of the URL: in a
 * malformed one, any part may be the password.
 */
export function readUrl(text: unknown): Target {
  if (typeof text !== "string" || !text) {
    const got = text === "" ? "an empty string" : text === null ? "null" : typeof text;
    const question = text ? "" : ". Is an environment variable missing?";
    throw new TypeError(`bunNode takes a URL such as redis://host:6379, got ${got}${question}`);
  }
  const { href, protocol, hostname, port, pathname, search, hash } = parse(addHostToSocket(text));
  if (search || hash) throw malformed("has a part after ? or #, which Bun would ignore");
  if (UNIX.includes(protocol) && pathname.startsWith("/")) {
    // A slash in the password begins the path, which becomes the node's name.
    if (hostname && pathname.includes("@/")) throw malformed("seems to have a / in its password");
    return { href, server: pathname, database: 0 };
  }
  if (!TCP.includes(protocol)) throw malformed("does not begin with redis:// or rediss://");
  if (!hostname) throw malformed("has no host");
  if (!/^(\/\d*)?$/.test(pathname)) throw malformed("has a database that is not a number");
  return { href, server: `${hostname}:${port || 6379}`, database: Number(pathname.slice(1)) };
}

/** A URL can have credentials only if it has a host. Bun ignores the host of a socket. */
const addHostToSocket = (text: string): string =>
  text.replace(/^([a-z+]+\+unix:\/\/[^/]*@)\//i, "$1localhost/");

function parse(text: string): URL {
  try {
    return new URL(text);
  } catch {
    // Without the cause, which contains the text.
    throw malformed("cannot be parsed");
  }
}

const malformed = (fact: string): TypeError =>
  new TypeError(
    `the URL of bunNode ${fact}: write redis://user:password@host:port/database, and encode the password with encodeURIComponent`,
  );
