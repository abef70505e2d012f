import { connect } from "driver";
import { takeLock } from "./take-lock.mjs";

/** A Worker that takes one lock in each request. */
export default {
  async fetch(request) {
    const { servers } = await request.json();
    return Response.json({ results: await takeLock(connect, servers) });
  },
};
