import { bunNode } from "redlatch/bun";

export function connect({ url, options }) {
  const node = bunNode(url, options);
  return { node, close: () => node.close() };
}
