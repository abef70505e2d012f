import type { RedisNode } from "@redlatch/core";
import type { Address } from "../../connection/address.ts";
import type { Link } from "../../connection/link.ts";
import { openLink } from "../../connection/open-link.ts";
import { printable } from "../../terminal/printable.ts";
import type { NodeSet } from "./node-set.ts";
import { Switch } from "./switch.ts";

/** Creates nodes for real servers, each behind a switch. close() disconnects, and does nothing to the servers. */
export function realNodes(addresses: readonly Address[]): NodeSet {
  const links: Link[] = [];
  const switches: Switch[] = [];
  const connect = (): readonly RedisNode[] =>
    addresses.map((address, index) => {
      const link = openLink({
        ...address,
        options: { connectionName: "redlatch-demo", ...address.options },
      });
      links.push(link);
      const { node } = link;
      switches[index] ??= new Switch(printable(node.name));
      return switches[index].guard(node);
    });
  // The first connections are used by the observer. Their nodes have the names.
  let first: readonly RedisNode[] | undefined = connect();
  return {
    nodes: switches,
    embedded: false,
    nodeTimeoutMs: 300,
    connect() {
      const nodes = first ?? connect();
      first = undefined;
      return nodes;
    },
    close() {
      for (const link of links) link.close();
    },
  };
}
