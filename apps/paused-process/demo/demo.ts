import { type RealServer, startServers } from "@redlatch/test-servers";
import type { WriterEvent } from "../src/protocol.ts";
import { findFaults, LATE_AMOUNT, type Seen, START, SUCCESSOR_AMOUNT } from "./verdict.ts";
import { WriterProcess } from "./writer-process.ts";

// Suspends a process until its lease has expired, and lets it write afterwards: first to an account that accepts every
// write, then to one that checks fencing tokens. The exit code is 0 only if both went as expected.

const TTL_MS = 1_500;
const LIMIT_MS = 50_000;
const BALANCE = "{account:1}:balance";

const overdue = setTimeout(() => {
  console.error(`\nnot done within ${LIMIT_MS / 1_000} s`);
  process.exit(1);
}, LIMIT_MS);
// On exit, the watchdog ends the servers, and a listener ends the writers.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

type Log = (who: string, text: string) => void;

/** Creates a function that prints events with the time since `title`. */
function logUnder(title: string): Log {
  console.log(`\n${title}\n`);
  const startMs = performance.now();
  return (who, text) => {
    const seconds = ((performance.now() - startMs) / 1_000).toFixed(2);
    console.log(`${seconds.padStart(6)} s  ${who}  ${text}`);
  };
}

function describeEvent(event: WriterEvent): string {
  switch (event.does) {
    case "locks":
      return `gets the lock for ${TTL_MS} ms, token ${event.token}`;
    case "stops":
      return "checks that it holds the lock, and is suspended (SIGSTOP) before it writes";
    case "learns of the loss":
      return "gets LEASE_LOST, but cannot take its write back";
    case "is refused":
      return `is refused: ${event.message}; starts again`;
    default:
      return `${event.does} ${event.balance}`;
  }
}

async function play(isFenced: boolean, servers: readonly RealServer[], log: Log): Promise<Seen> {
  const [data, ...voters] = servers as [RealServer, ...RealServer[]];
  await data.command("SET", BALANCE, String(START));
  const start = (name: string, amount: number, standsStill: boolean) => {
    const lockUrls = voters.map(({ url }) => url);
    const settings = { lockUrls, dataUrl: data.url, ttlMs: TTL_MS, amount, isFenced, standsStill };
    return new WriterProcess(settings, (event) => log(name, describeEvent(event)));
  };

  const late = start("A", LATE_AMOUNT, true);
  await late.standsStill(LIMIT_MS);
  const successor = start("B", SUCCESSOR_AMOUNT, false);
  await successor.ended();
  const successorWrote = successor.did("writes") && !late.did("writes");
  const [first, second] = [late, successor].map(findLease);
  const successorWaited =
    first !== undefined && second !== undefined && second.atMs >= first.untilMs;
  const before = late.events.length;
  log("A", "continues (SIGCONT), unaware that it was suspended");
  late.goOn();
  await late.ended();

  const inOrder = [
    ...late.events.slice(0, before),
    ...successor.events,
    ...late.events.slice(before),
  ];
  return {
    tokens: inOrder.flatMap((event) => (event.does === "locks" ? [event.token] : [])),
    successorWaited,
    successorWrote,
    lateWriterRefused: late.did("is refused"),
    balance: Number(await data.command("GET", BALANCE)),
  };
}

/** Returns the first lease that a writer has reported. */
function findLease({ events }: WriterProcess) {
  for (const event of events) if (event.does === "locks") return event;
  return undefined;
}

await using pool = await startServers(4);
console.log("Three Redis servers vote on the lock, a fourth one has the balance of an account.");
console.log(
  `It is ${START}. A adds ${LATE_AMOUNT}, B adds ${SUCCESSOR_AMOUNT}, both under the lock.`,
);

const without = await play(false, pool.servers, logUnder("An account that accepts every write"));
console.log(`\n  The balance is ${without.balance}. What B added is ${describeLoss(without)}.`);
const withToken = await play(true, pool.servers, logUnder("An account that checks the token"));
console.log(`\n  The balance is ${withToken.balance}. What B added is ${describeLoss(withToken)}.`);

const faults = findFaults(without, withToken);
for (const fault of faults) console.error(`\nNOT SEEN: ${fault}`);
if (faults.length === 0) {
  console.log(
    "\nSEEN: with the lock alone, a late write destroyed data. The fencing token prevented it.",
  );
}
process.exitCode = faults.length === 0 ? 0 : 1;
clearTimeout(overdue);

function describeLoss({ balance }: Seen): string {
  return balance === START + LATE_AMOUNT ? "lost" : "kept";
}
