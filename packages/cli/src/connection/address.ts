import { UsageError } from "../errors/usage-error.ts";

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** Where one node is, and how to log in. */
export interface Address extends Endpoint {
  /** `tcp` also stands for a Redis Cluster. */
  readonly kind: "tcp" | "unix" | "sentinel" | "rest";
  readonly usesTls: boolean;
  /** The file of a socket, the name of a master, or the URL of a REST API. */
  readonly target: string;
  /** Further Sentinels, or further servers of a Cluster. */
  readonly seeds: readonly Endpoint[];
  /** With the names of ioredis. */
  readonly options: { readonly [Name in (typeof TEXTS)[number]]?: string } & {
    readonly [Name in (typeof NUMBERS)[number]]?: number;
  };
}

const TEXTS = [
  "username",
  "password",
  "sentinelUsername",
  "sentinelPassword",
  "keyPrefix",
  "connectionName",
] as const;
const NUMBERS = [
  "db",
  "family",
  "protocol",
  "connectTimeout",
  "commandTimeout",
  "keepAlive",
] as const;
const PARAMETERS: readonly string[] = [...TEXTS, ...NUMBERS, "ssl", "tls", "sentinel", "cluster"];

const SCHEMES: Readonly<Record<string, Pick<Address, "kind" | "usesTls" | "port">>> = {
  "redis:": { kind: "tcp", usesTls: false, port: 6379 },
  "rediss:": { kind: "tcp", usesTls: true, port: 6379 },
  "redis+sentinel:": { kind: "sentinel", usesTls: false, port: 26379 },
  "rediss+sentinel:": { kind: "sentinel", usesTls: true, port: 26379 },
  "unix:": { kind: "unix", usesTls: false, port: 0 },
  "redis+unix:": { kind: "unix", usesTls: false, port: 0 },
  "https:": { kind: "rest", usesTls: true, port: 443 },
  "http:": { kind: "rest", usesTls: false, port: 80 },
};

const HOST_AND_PORT = /^(?:[\w.-]+|\[[\da-f:]+\]):\d+(?:\/\d*)?$/i;
const ENCODE = "In a password, encode / as %2F, ? as %3F, # as %23 and a comma as %2C";

function refuse(problem: string): never {
  throw new UsageError(problem);
}

/**
 * Reads one address.
 *
 * @throws UsageError with what is wrong. It repeats nothing of the text, because any part may be a password.
 */
export function parseAddress(text: string): Address {
  const url = toUrl(text);
  const scheme =
    SCHEMES[url.protocol.replace("valkey", "redis")] ??
    refuse("must begin with redis://, rediss://, redis+sentinel://, unix:// or https://");
  const { kind } = scheme;
  const endpoint = toEndpoint(url, scheme.port);
  if (kind === "unix" && url.host !== "localhost")
    refuse("needs an absolute path, like unix:///run/redis.sock");
  if (endpoint.host === "") refuse("has no host");
  if (url.protocol === "http:" && !/^(localhost|127[.\d]+|::1)$/.test(endpoint.host))
    refuse("would send its token without TLS: use https://");
  const { target, db } = readPath(url, kind);
  const seeds = url.searchParams
    .getAll(kind === "sentinel" ? "sentinel" : "cluster")
    .map((other) => toEndpoint(toUrl(other), scheme.port));
  if (url.searchParams.has("sentinel") && kind !== "sentinel")
    refuse("names sentinels, so it must begin with redis+sentinel://");
  return {
    kind,
    ...endpoint,
    usesTls: readTls(url, scheme.usesTls),
    target,
    seeds,
    options: readOptions(url, db),
  };
}

function toUrl(text: string): URL {
  if (text === "") refuse("is empty");
  if (/^(export$|\w+=\W?\w+:)/.test(text)) refuse("sets a variable: write only the addresses");
  if (/^\/[^/]/.test(text))
    refuse("is a path: write a socket like unix:///run/redis.sock, or use --nodes-file");
  if (/^\[(["']|\w+:\/\/|$)/.test(text))
    refuse("begins an array: write the addresses without brackets");
  // A URL with credentials needs a host.
  const full = HOST_AND_PORT.test(text)
    ? `redis://${text}`
    : text.replace(/unix:\/\/([^/]*@)?\//i, "unix://$1localhost/");
  if (!/^[a-z+]+:\/\//i.test(full))
    refuse("must begin with redis:// or rediss://, or be host:port");
  if (hasUnencodedPassword(full) || !URL.canParse(full))
    refuse(`is not a URL like redis://host:port/db. ${ENCODE}`);
  return new URL(full);
}

/** Whether a `#`, `/` or `?` seems to be part of a password, whose start a parser would then take for the host. */
function hasUnencodedPassword(url: string): boolean {
  const paths = url.match(/(?<=\/\/[^/?]*\/)[^?]+/g) ?? [];
  const parameterNames = url.match(/(?<=\/\/[^/?]*\?)[^=]+/g) ?? [];
  return url.includes("#") || [...paths, ...parameterNames].some((part) => part.includes("@"));
}

const toEndpoint = ({ hostname, port }: URL, usualPort: number): Endpoint => ({
  host: hostname.replace(/^\[|\]$/g, "").toLowerCase(),
  port: port ? Number(port) : usualPort,
});

function readPath(
  { origin, pathname }: URL,
  kind: Address["kind"],
): { target: string; db?: string | undefined } {
  if (kind === "unix") return { target: decode(pathname) };
  if (kind === "rest") return { target: origin + pathname };
  if (kind === "tcp") {
    const [, db] =
      /^\/?(\d*)$/.exec(pathname) ?? refuse("has a path that is not a database number");
    return { target: "", db };
  }
  const [, master = "", db] =
    /^\/([^/]+)(?:\/(\d*))?$/.exec(pathname) ??
    refuse("needs the name of the master, like redis+sentinel://a:26379/mymaster?sentinel=b:26379");
  return { target: decode(master), db };
}

function readTls({ searchParams }: URL, byScheme: boolean): boolean {
  const wishes = [...searchParams.getAll("ssl"), ...searchParams.getAll("tls")];
  if (wishes.length === 0) return byScheme;
  if (wishes.every((wish) => /^(true|1|yes)$/i.test(wish))) return true;
  if (!byScheme && !searchParams.has("tls") && wishes.every((wish) => /^(false|0|no)$/i.test(wish)))
    return false;
  return refuse(
    "leaves open whether it wants TLS: write redis:// or rediss://, without ssl= and tls=",
  );
}

function readOptions({ searchParams, username, password }: URL, db = ""): Address["options"] {
  if ([...searchParams.keys()].some((name) => !PARAMETERS.includes(name)))
    refuse(`has an unknown parameter after its ?. The known ones are ${PARAMETERS.join(", ")}`);
  const inUrl: Record<string, string> = {
    username: decode(username),
    password: decode(password),
    db,
  };
  const options: Record<string, string | number> = {};
  for (const name of [...TEXTS, ...NUMBERS]) {
    const [value, other] = new Set([inUrl[name], ...searchParams.getAll(name)].filter(Boolean));
    if (value === undefined) continue;
    if (other !== undefined) refuse(`has two values for ${name}`);
    const isNumber = (NUMBERS as readonly string[]).includes(name);
    if (isNumber && !/^\d+$/.test(value)) refuse(`needs a number for ${name}`);
    options[name] = isNumber ? Number(value) : value;
  }
  return options;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return refuse("has a % that has to be written as %25");
  }
}
