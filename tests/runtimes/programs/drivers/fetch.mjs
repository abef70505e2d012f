// @ts-expect-error The tests write this file from the guide.
import { fetchNode } from "../own-driver/fetch-node.mjs";

export function connect({ name, rest }) {
  return { node: fetchNode(name, rest.url, rest.token), close: () => {} };
}
