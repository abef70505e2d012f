export interface Config {
  /** The URLs of the independent Redis masters for locks. */
  readonly redisUrls: readonly string[];
  /** The URL of the Redis with the reservations. */
  readonly storeUrl: string;
  /** The address on which the service listens. */
  readonly hostname: string;
  readonly port: number;
  /** The number of seats for a show. */
  readonly capacity: number;
  /** How long a request waits for its turn, in milliseconds. */
  readonly waitMs: number;
}

/** Describes each mistake in the environment, one in each line. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";

  constructor(faults: readonly string[]) {
    super(`the configuration cannot be used:\n${faults.map((fault) => `  - ${fault}`).join("\n")}`);
  }
}

/** @throws ConfigError that names every missing or wrong variable. */
export function readConfig(env: Readonly<Record<string, string | undefined>>): Config {
  const { REDIS_URLS = "", STORE_URL = "", HOST, PORT, CAPACITY, LOCK_WAIT_MS } = env;
  const faults: string[] = [];
  const wholeNumber = (name: string, text: string, min: number, max: number): number => {
    const value = Number(text);
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    faults.push(`${name} must be an integer from ${min} to ${max}`);
    return min;
  };
  const redisUrls = REDIS_URLS.split(",").flatMap((url) => url.trim() || []);
  if (redisUrls.length === 0) {
    faults.push("REDIS_URLS is missing: redis://host:port of each Redis, with commas between them");
  }
  redisUrls.forEach((url, index) => {
    // The message does not contain the URL, because that may contain a password.
    if (!isRedisUrl(url)) {
      faults.push(`REDIS_URLS: number ${index + 1} is no redis:// or rediss:// URL`);
    }
  });
  if (!STORE_URL) faults.push("STORE_URL is missing: redis://host:port of the Redis with the data");
  else if (!isRedisUrl(STORE_URL)) faults.push("STORE_URL is no redis:// or rediss:// URL");
  const config: Config = {
    redisUrls,
    storeUrl: STORE_URL,
    // The service authenticates nobody, so other machines reach it only on request.
    hostname: HOST || "127.0.0.1",
    port: wholeNumber("PORT", PORT || "8000", 0, 65_535),
    capacity: wholeNumber("CAPACITY", CAPACITY || "100", 1, 1_000_000),
    // The default outlasts the pause after a restart of Redis.
    waitMs: wholeNumber("LOCK_WAIT_MS", LOCK_WAIT_MS || "15000", 0, 60_000),
  };
  if (faults.length > 0) throw new ConfigError(faults);
  return config;
}

function isRedisUrl(url: string): boolean {
  return URL.canParse(url) && /^rediss?:$/.test(new URL(url).protocol);
}
