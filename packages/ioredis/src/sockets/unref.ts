import type { Driver } from "../client.ts";
import { listSentinels } from "./sentinels.ts";

/** Lets the process end while this connection is open. Only the connection of the user's client keeps it alive. */
export function unrefSocket(driver: Driver): void {
  driver.on("connect", () => {
    driver.stream?.unref?.();
    for (const sentinel of listSentinels(driver)) unrefSocket(sentinel);
  });
  // A Cluster has a connection for each of its nodes.
  driver.on("+node", unrefSocket);
}

/** The same for the connection that a Cluster opens at its first SUBSCRIBE. No event tells of that one. */
export function unrefSubscriber({ subscriber }: Driver): void {
  subscriber?.getInstance?.()?.stream?.unref?.();
}
