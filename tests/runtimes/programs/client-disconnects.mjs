// Sends POSTs to locked routes of Express and Fastify, and prints what became of each call.
import { EventEmitter, once } from "node:events";
import { request as createRequest } from "node:http";
import { text } from "node:stream/consumers";
import { setImmediate as nextTurn } from "node:timers/promises";
import express from "express";
import fastify from "fastify";
import { Redlock } from "redlatch";
import { memoryNode } from "redlatch/testing";

const { abortOnDisconnect } = await import(process.argv[2]);
const redlock = new Redlock([memoryNode()]);
const steps = new EventEmitter();

/** Tells the client to disconnect, and waits until it has. */
function loseClient(response) {
  steps.emit("disconnect");
  return once(response, "close");
}

/**
 * Returns how the call ended, and whether its work had started.
 *
 * @param {AbortSignal} signal
 * @param {() => Promise<unknown>} work
 */
async function lock(signal, work = nextTurn) {
  let stage = "before";
  try {
    return await redlock.using("a", { signal }, async (lease) => {
      stage = "during";
      await work();
      lease.signal.throwIfAborted();
      return "served";
    });
  } catch (error) {
    return `${error.name} ${stage} the work`;
  }
}

const ROUTES = {
  ordinary: (response) => lock(abortOnDisconnect(response)),
  answersEarly: (response) =>
    lock(abortOnDisconnect(response), () => once(response.end(), "close")),
  leavesInMiddleware: (response) => lock(abortOnDisconnect(response)),
  leavesWhileWaiting: (response) =>
    redlock.using("a", () => {
      const waiting = lock(abortOnDisconnect(response));
      return loseClient(response).then(() => waiting);
    }),
  leavesWhileHolding: (response) => lock(abortOnDisconnect(response), () => loseClient(response)),
};

function middleware(request, response, next) {
  if (request.body.route === "leavesInMiddleware") loseClient(response).then(() => next());
  else next();
}

async function handle(request, response) {
  steps.emit("outcome", await ROUTES[request.body.route](response));
  response.end();
}

async function startExpress() {
  const server = express().post("/", express.json(), middleware, handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

async function startFastify() {
  const app = fastify();
  app.addHook("preHandler", (request, reply, next) => middleware(request, reply.raw, next));
  app.post("/", (request, reply) => handle(request, reply.raw));
  await app.listen({ port: 0, host: "127.0.0.1" });
  return app.server;
}

async function post(server, route) {
  const request = createRequest(`http://127.0.0.1:${server.address().port}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
  });
  steps.removeAllListeners("disconnect").once("disconnect", () => request.destroy());
  const finished = once(request, "response").then(
    ([response]) => text(response),
    () => {},
  );
  request.end(JSON.stringify({ route }));
  const [[outcome]] = await Promise.all([once(steps, "outcome"), finished]);
  return { outcome, isKeptAlive: request.reusedSocket };
}

async function tryRoutes(server) {
  const results = { repeated: [] };
  for (const route of Object.keys(ROUTES)) results[route] = (await post(server, route)).outcome;
  // The last route has closed the connection, so this request opens the one that is kept alive.
  await post(server, "ordinary");
  while (results.repeated.length < 10) results.repeated.push(await post(server, "ordinary"));
  server.close();
  return results;
}

const Express = await tryRoutes(await startExpress());
const Fastify = await tryRoutes(await startFastify());
console.log(JSON.stringify({ Express, Fastify }));
