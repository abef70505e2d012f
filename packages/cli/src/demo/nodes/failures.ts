import type { Redlock } from "@redlatch/core";
import { reasonText } from "../../errors/reason.ts";
import { printable } from "../../terminal/printable.ts";
import type { DemoNode } from "./node-set.ts";

/** Prints when nodes fail or recover without the demo having caused it. */
export function tellOfFailures(
  observer: Redlock,
  nodes: readonly DemoNode[],
  tell: (text: string) => void,
): void {
  const failing = new Set<string>();
  observer.on("nodeFailed", ({ node: name, cause }) => {
    if (nodes.find((node) => node.name === name)?.state !== "up") return;
    failing.add(name);
    tell(`${name} does not answer: ${printable(reasonText(cause))}`);
  });
  observer.on("nodeRecovered", ({ node: name }) => {
    if (failing.delete(name)) tell(`${name} answers again`);
  });
}
