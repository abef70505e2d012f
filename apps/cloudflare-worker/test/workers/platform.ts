import { Redis } from "@upstash/redis/cloudflare";
import { defineNode, Election, Redlock } from "redlatch";
import { upstashNode } from "redlatch/upstash";

interface Bindings {
  readonly UPSTASH_URLS: string;
  readonly UPSTASH_TOKENS: string;
}

const make = ({ UPSTASH_URLS, UPSTASH_TOKENS }: Bindings): Redlock => {
  const tokens = UPSTASH_TOKENS.split(",");
  const clients = UPSTASH_URLS.split(",").map((url, at) => new Redis({ url, token: tokens[at]! }));
  return new Redlock(clients.map((client) => upstashNode(client)));
};

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** Passes `ctx.waitUntil` inside a function, and then twice by itself. Logs to the same stream as Redlatch. */
async function passWaitUntil(redlock: Redlock, ctx: ExecutionContext): Promise<unknown> {
  let isHandedOver = false;
  const waitUntil = (work: Promise<unknown>) => {
    ctx.waitUntil(work);
    isHandedOver = true;
  };
  const results = [await redlock.using("report", { waitUntil }, () => "wrapped")];
  console.warn("after the wrapped call");
  for (let call = 0; call < 2; call++)
    results.push(await redlock.using("report", { waitUntil: ctx.waitUntil }, () => "detached"));
  console.warn("after the detached calls");
  return { results, isHandedOver };
}

function tryCreatingElection(): string {
  const redlock = new Redlock([defineNode("unused", async () => 0)]);
  try {
    return new Election(redlock, "created").name;
  } catch (error) {
    return String(error);
  }
}

const atModuleLevel = tryCreatingElection();

let shared: Redlock | undefined;

/** What docs/serverless/README.md says about Workers, for a test to look at. */
export default {
  async fetch(request, env, ctx): Promise<Response> {
    const { pathname } = new URL(request.url);
    if (pathname === "/wait-until") return Response.json(await passWaitUntil(make(env), ctx));
    if (pathname === "/election") {
      return Response.json({ atModuleLevel, inRequest: tryCreatingElection() });
    }
    // One Redlock for all requests of the isolate.
    shared ??= make(env);
    const order = await shared.using("turn", { waitMs: 8_000 }, async () => {
      await pause(50);
      return "done";
    });
    return Response.json(order);
  },
} satisfies ExportedHandler<Bindings>;
