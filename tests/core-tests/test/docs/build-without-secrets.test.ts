import { once } from "node:events";
import { text } from "node:stream/consumers";
import { spawnScript } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { buildProgram } from "./run-block.ts";

it.concurrent.each([
  ["docs/guides/recipes.md", "app/api/report/route.ts"],
  ["docs/serverless/vercel-functions.md", "route.ts"],
  ["docs/serverless/vercel-functions.md", "cron-route.ts"],
])("in %s, %s loads without variables, and connects to nothing", async (document, name) => {
  const route = await buildProgram(document, name);
  const env = { REDIS_URL: "", REDIS_URLS: "", UPSTASH_REDIS_REST_URL: "", KV_REST_API_URL: "" };
  const program = spawnScript(new URL("load-route.mjs", import.meta.url), [route.href], env);
  const [complaints, [code]] = await Promise.all([text(program.stderr), once(program, "close")]);
  expect({ complaints, code }).toEqual({ complaints: "", code: 0 });
});
