import type { Command, RedisNode } from "@redlatch/core";
import type { ConformanceCase } from "../case.ts";
import { expectText, PATIENCE_MS, pause, sendAndRead, unaborted, within } from "../exchange.ts";
import { expectThat } from "../expectation.ts";
import { uniqueName } from "../names.ts";
import { runAlone } from "../run-alone.ts";

const ON_CLOSE_ADVICE =
  "Call onClose when the connection ends, and create a new client for each connection";

export const lostConnectionCase: ConformanceCase = {
  name: "resends nothing after a lost connection, if it is ordered and replaces its connections",
  async run(node) {
    if (!node.ordered || !replacesConnections(node)) return;
    await runAlone(node, async () => {
      const ids = await findConnectionIds(node);
      const [id] = ids;
      if (ids.length > 1) expectNoMinReplicas(node, ids);
      // An adapter is no longer ordered if it has had to borrow the connection of the user's client.
      else if (id !== undefined && node.ordered) await expectNoResending(node, id);
      // Also without an ID, because twemproxy refuses CLIENT by closing the connection.
      await expectRecovery(node);
    });
  },
};

/** Only a node that opens its own connections has `notReady`. One of `defineNode` may stay closed for good. */
const replacesConnections = (node: RedisNode): boolean => "notReady" in node;

/** Returns the connections on which several commands arrive, or none if CLIENT is refused. */
async function findConnectionIds(node: RedisNode): Promise<string[]> {
  const ask = () => sendAndRead(node, ["CLIENT", "ID"]).catch(() => "");
  const ids = await Promise.all([ask(), ask(), ask(), ask()]);
  return ids.every((id) => /^\d+$/.test(id)) ? [...new Set(ids)] : [];
}

/** Without minReplicas, several connections are no fault: a proxy may spread the commands of a right driver. */
function expectNoMinReplicas(node: RedisNode, ids: readonly string[]): void {
  expectThat(
    !("minReplicas" in node && node.minReplicas),
    `${node.name}: a pool or a proxy spreads its commands over the connections ${ids.join(", ")}, so minReplicas could count a lock that no replica has. Use a client with a single connection straight to the server, or remove minReplicas`,
  );
}

/**
 * Ends the connection while a second command is in flight. An answer to that command proves nothing by itself, because
 * a server or a proxy may refuse or delay the end. So the command asks which connection it has arrived on.
 */
async function expectNoResending(node: RedisNode, id: string): Promise<void> {
  const replies = Promise.all([
    trySend(node, ["CLIENT", "KILL", "ID", id, "SKIPME", "no"]),
    trySend(node, ["CLIENT", "ID"]),
  ]);
  const what = `${node.name}: a command on a lost connection`;
  const [, laterId] = await within(replies, PATIENCE_MS, what).catch((timeout: Error) => {
    throw new Error(`${timeout.message}. ${ON_CLOSE_ADVICE}`);
  });
  expectThat(
    laterId === undefined || laterId === id,
    `${node.name}: a command for the lost connection ${id} was answered on connection ${laterId}, so minReplicas could count a lock that no replica has. Turn off the client's reconnection and retries, or give supervisedNode the option \`ordered: false\``,
  );
}

/** Resolves with undefined if the command fails. */
const trySend = (node: RedisNode, command: Command): Promise<string | undefined> =>
  node
    .send(command, { key: uniqueName(), signal: unaborted() })
    .then((reply) => expectText(reply, node.name))
    .catch(() => undefined);

async function expectRecovery(node: RedisNode): Promise<void> {
  const deadlineMs = performance.now() + PATIENCE_MS;
  while (performance.now() < deadlineMs) {
    try {
      await sendAndRead(node, ["EXISTS", uniqueName()]);
      return;
    } catch {
      await pause(10);
    }
  }
  throw new Error(
    `${node.name} did not answer within ${PATIENCE_MS} ms after a lost connection. ${ON_CLOSE_ADVICE}`,
  );
}
