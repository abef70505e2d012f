import { FenceGate, isRedlockError } from "redlatch";

const gate = new FenceGate();
const prices = new Map<string, string>();

/**
 * Serves prices that this process keeps in memory. A writer sends its token in the `fencing-token` header.
 *
 * Authenticate writers before you call this function, because one invented, huge token would shut out all others.
 */
export async function handle(request: Request): Promise<Response> {
  const article = new URL(request.url).pathname;
  if (request.method === "GET") return new Response(prices.get(article) ?? null);
  if (request.method !== "PUT") return new Response(null, { status: 405 });
  const price = await request.text();
  try {
    gate.pass(article, Number(request.headers.get("fencing-token")));
  } catch (error) {
    const status = isRedlockError(error, "STALE_TOKEN") ? 409 : 400;
    return new Response(String(error), { status });
  }
  // In the same turn as pass(): after an `await`, a writer with a larger token could have come first.
  prices.set(article, price);
  return new Response(null, { status: 204 });
}
