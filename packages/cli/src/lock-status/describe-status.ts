import type { NodeInspection } from "@redlatch/core";
import { formatDuration } from "../arguments/duration.ts";
import type { LockSettings } from "../connection/lock-settings.ts";
import { hasPendingQuarantine } from "../connection/only-look.ts";
import { reasonText } from "../errors/reason.ts";
import { printable } from "../terminal/printable.ts";
import { type LockStatus, READERS_TOKEN } from "./read-status.ts";

/** Says in one line who holds the lock. */
export const verdictText = (status: LockStatus): string => printable(describeVerdict(status));

function describeVerdict(status: LockStatus): string {
  const { resource, verdict, holder, permits, readers } = status;
  if (permits) return `"${resource}" is a semaphore with ${count(permits, "permit")} in use`;
  if (readers?.length) return `"${resource}" is held by ${count(readers, "reader")}`;
  switch (verdict) {
    case "free":
      return `"${resource}" is free`;
    case "held":
      return `"${resource}" is ${holderText(holder ?? {})}`;
    case "split":
      return `"${resource}" has no holder on a majority of the servers: somebody is acquiring it, or servers have lost data`;
    case "unreachable":
      return `"${resource}" may be free or held: ${describeMissingQuorum(status)}`;
  }
}

/** Says why the verdict is `unreachable`. A server in quarantine has answered, but its answer proves nothing. */
export function describeMissingQuorum({ nodes }: LockStatus): string {
  const answers = nodes.filter(({ state }) => state !== "failed");
  const isQuarantine =
    answers.length > nodes.length / 2 && answers.some(({ state }) => state === "quarantined");
  if (!isQuarantine) return "too few servers answered";
  const reason = "servers are in quarantine, as they may have forgotten locks";
  return nodes.some(hasPendingQuarantine)
    ? `${reason}. The quarantine counts only from the next attempt to lock`
    : reason;
}

/** Describes the holder and what each server says, for people. */
export function statusText(status: LockStatus, { keyPrefix }: LockSettings): string {
  // Servers that call the name of a semaphore free know of no ordinary lock with this name.
  const nodes = status.nodes.filter(({ state }) => !status.permits || state !== "free");
  const width = Math.max(...nodes.map(({ node }) => node.length));
  const lines = [
    verdictText(status),
    ...holderLines(status),
    ...nodes.map((node) => `  ${node.node.padEnd(width)}  ${nodeText(node)}`),
    ...(status.waiters > 0 ? [`  ${status.waiters} waiting`] : []),
    `  key prefix "${keyPrefix}"`,
  ];
  return `${lines.map(printable).join("\n")}\n`;
}

function holderLines(status: LockStatus): readonly string[] {
  const { verdict, holder, permits, readers } = status;
  if (permits)
    return permits.map(
      ({ resource, verdict, holder = {} }) =>
        `  ${resource}  ${verdict === "held" ? "" : "perhaps "}${holdingText(holder)}`,
    );
  if (readers?.length) return readers.map((reader) => `  ${holdingText(reader)}`);
  if (verdict !== "held" || !holder) return [];
  return [
    `  since ${sinceText(status)}`,
    `  ${expiryText(holder)}${holder.remainingMs === undefined ? "" : ", unless it is extended"}`,
    `  ${holder.token ? `token ${holder.token}` : "no token: a key that is no lock"}`,
  ];
}

/** The same as an object for JSON. */
export function statusJson(status: LockStatus, { keyPrefix }: LockSettings): object {
  const { resource, verdict, holder, since, permits, readers, nodes } = status;
  return {
    resource,
    keyPrefix,
    verdict,
    waiters: status.waiters,
    holder: holder ? { ...holder, since } : null,
    permits: permits?.map((permit) => ({ resource: permit.resource, holder: permit.holder })),
    readers,
    nodes: nodes.map((node) =>
      node.state === "failed"
        ? { node: node.node, state: node.state, reason: reasonText(node.cause) }
        : node,
    ),
  };
}

type Holding = NonNullable<LockStatus["holder"]>;

const count = ({ length }: readonly unknown[], what: string): string =>
  `${length} ${what}${length === 1 ? "" : "s"}`;

const holdingText = (holding: Holding): string => `${holderText(holding)}, ${expiryText(holding)}`;

function holderText({ owner, token }: Holding): string {
  if (token === READERS_TOKEN) return "held by readers";
  if (owner === undefined) return "held, without a name of the holder";
  return `held by ${owner}`;
}

const expiryText = ({ remainingMs }: Holding): string =>
  remainingMs === undefined ? "never expires" : `expires in ${formatDuration(remainingMs)}`;

function sinceText({ since, lacksFencingToken }: LockStatus): string {
  if (!since) return lacksFencingToken ? "unknown, because it has no fencing token" : "unknown";
  return `${since.toISOString()}, ${formatDuration(Math.max(0, Date.now() - since.getTime()))} ago`;
}

function nodeText(node: NodeInspection): string {
  switch (node.state) {
    case "free":
      return "free";
    case "held":
      return holdingText(node);
    case "failed":
      return `fails: ${reasonText(node.cause)}`;
    case "quarantined": {
      const left = formatDuration(node.quarantinedMs);
      const time = hasPendingQuarantine(node)
        ? `until ${left} after the next attempt to lock`
        : `for another ${left}`;
      return `abstains ${time}, as it may have forgotten locks`;
    }
  }
}
