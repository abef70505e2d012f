import { Redis } from "@upstash/redis";
import { upstashNode } from "redlatch/upstash";

export function connect({ name, rest }) {
  const redis = new Redis({ url: rest.url, token: rest.token, enableTelemetry: false });
  return { node: upstashNode(redis, { name }), close: () => {} };
}
