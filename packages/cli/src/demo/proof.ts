import type { Colors } from "./view/colors.ts";
import { tableText } from "./view/table.ts";
import { msText } from "./view/text.ts";

/** The result of a race. */
export interface RaceResult {
  /** The number of updates, which is the expected count. */
  readonly updates: number;
  /** The actual count. */
  readonly counter: number;
  readonly mostInside: number;
  readonly longestWaitMs: number;
  readonly leasesLost: number;
  readonly tokensOutOfOrder: number;
}

/** The results of both races, and whether keys are left on the nodes. */
export interface Proof {
  readonly locked: RaceResult;
  readonly open: RaceResult;
  /** The nodes that still have a key of this demo. */
  readonly leftBehind: readonly string[];
}

/** Whether workers got the lock, and no update was lost under it. */
export const proofHolds = ({ locked }: Proof): boolean =>
  locked.updates > 0 && locked.updates === locked.counter && locked.tokensOutOfOrder === 0;

export function proofText(proof: Proof, colors: Colors): string {
  const { locked, open, leftBehind } = proof;
  const rows = [
    ["acquisitions", String(locked.updates + locked.leasesLost), "-"],
    ["expected count", String(locked.updates), String(open.updates)],
    ["actual count", String(locked.counter), String(open.counter)],
    ["lost updates", String(lostBy(locked)), String(lostBy(open))],
    ["most workers inside at once", String(locked.mostInside), String(open.mostInside)],
    ["fencing tokens", describeOrder(locked), "-"],
    ["longest wait", msText(locked.longestWaitMs), "-"],
    ...(locked.leasesLost > 0 ? [["leases lost in time", String(locked.leasesLost), "-"]] : []),
  ];
  const table = tableText(["", "with the lock", "without it"], rows, [1, 2]);
  const keys = leftBehind.length === 0 ? "" : `\n${leftBehindText(leftBehind)}`;
  return `\n${table}\n\n${verdictText(proof, colors)}${keys}\n`;
}

function verdictText({ locked, open }: Proof, colors: Colors): string {
  if (locked.updates === 0) {
    return colors.red("NO PROOF: no worker got the lock, so nothing was counted.");
  }
  if (lostBy(locked) !== 0) {
    return colors.red(`BROKEN: ${lostBy(locked)} updates were lost under the lock.`);
  }
  if (locked.tokensOutOfOrder > 0) {
    return colors.red(`BROKEN: ${locked.tokensOutOfOrder} fencing tokens did not grow.`);
  }
  const made = `${locked.updates} updates made, ${locked.counter} counted`;
  const beside = `The same race without the lock lost ${lostBy(open)} of ${open.updates}.`;
  return `${colors.green(`PROVED: ${made}, lost updates: 0.`)} ${beside}`;
}

const describeOrder = ({ tokensOutOfOrder: count }: RaceResult): string =>
  count === 0 ? "strictly increasing" : `${count} out of order`;

const lostBy = ({ updates, counter }: RaceResult): number => updates - counter;

const leftBehindText = (nodes: readonly string[]): string =>
  `A key of this demo is still on ${nodes.join(", ")}; it expires by itself within two seconds.`;
