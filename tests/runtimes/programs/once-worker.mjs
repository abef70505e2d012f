import { connect } from "driver";
import { storeValue } from "./store-value.mjs";

/** A Worker that stores a value with `once`, and answers with what the next call gets. */
export default {
  async fetch(request) {
    return Response.json({ results: await storeValue(connect, await request.json()) });
  },
};
