import { connect } from "driver";
import { Redlock } from "redlatch";

let requests = 0;
const { fetch } = globalThis;
globalThis.fetch = (input, init) => {
  requests++;
  return fetch(input, init);
};

/** A Worker that tries one lock, and counts its attempts and requests until the background work has ended. */
export default {
  async fetch(request) {
    const { server, options } = await request.json();
    const redlock = new Redlock([connect(server).node]);
    let attempts = 0;
    redlock.on("attempt", () => attempts++);
    const background = [];
    const waitUntil = (work) => background.push(work);
    const call = redlock.tryUsing("a", { ...options, waitUntil }, () => {});
    const { code } = await call.catch((error) => error);
    await Promise.all(background);
    return Response.json({ results: { code, attempts, requests } });
  },
};
