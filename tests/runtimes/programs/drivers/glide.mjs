import { Logger } from "@valkey/valkey-glide";
// @ts-expect-error The tests write this file from the guide.
import { glideNode } from "../own-driver/glide-node.mjs";

// Standard output is only for results.
Logger.init("off");

export function connect({ url }, isCluster = false) {
  const { host: name, hostname: host, port } = new URL(url);
  const node = glideNode(name, { addresses: [{ host, port: Number(port) }] }, isCluster);
  return { node, close: () => node.close() };
}
