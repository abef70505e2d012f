import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "commander";
import { type Connection, connect } from "../connection/connect.ts";
import type { NodeOptions } from "../connection/find-addresses.ts";
import { addNodeOptions } from "../connection/options.ts";
import { SentinelLoginError } from "../connection/sentinel-login.ts";
import { reasonText } from "../errors/reason.ts";
import { statusJson, verdictText } from "../lock-status/describe-status.ts";
import { followPermits } from "../lock-status/follow-permits.ts";
import { addPermitWaiters, readHolders } from "../lock-status/read-status.ts";
import { nonEmpty } from "../supervision/options.ts";
import { jsonLine } from "../terminal/printable.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface WatchOptions extends NodeOptions {
  readonly json?: boolean;
}

const INTERVAL_MS = 1_000;

const DESCRIPTION = `Print who holds locks, now and after each change, until Ctrl-C. Changes nothing.

Asks the servers once a second, so it can miss locks that are held briefly. If a semaphore has more than 20 permits, it can notice a holder up to 30 seconds late.`;

const HELP = `
Exit code:
  0    stopped by a signal
  64   wrong usage

Examples:
  redlatch watch nightly-backup deploy
  redlatch watch --json deploy >>deployments.log`;

/** `redlatch watch` prints who holds locks, and each change. */
export function watchCommand(
  command: Command,
  terminal: Terminal,
  finish: (exitCode: number) => void,
): void {
  command
    .summary("print who holds locks, now and after each change")
    .description(DESCRIPTION)
    .usage("[options] RESOURCE…")
    .showHelpAfterError("usage: redlatch watch [options] RESOURCE…")
    .argument("<resources...>", "the names of the locks")
    .option("--json", "print JSON, one object per line");
  addNodeOptions(command)
    .addHelpText("after", HELP)
    .action(async (resources: readonly string[], options: WatchOptions) => {
      resources.forEach(nonEmpty);
      await watch(resources, options, terminal);
      finish(0);
    });
}

async function watch(
  resources: readonly string[],
  options: WatchOptions,
  terminal: Terminal,
): Promise<void> {
  const connection = await connect(options, terminal, { onlyLooks: true });
  // Without --json, watch prints no causes. It names this one, because it lasts until the address is corrected.
  connection.redlock.on("nodeFailed", ({ node, cause }) => {
    if (cause instanceof SentinelLoginError) say(terminal, `${node} fails: ${reasonText(cause)}`);
  });
  try {
    await Promise.all(
      [...new Set(resources)].map((resource) => watchOne(connection, resource, options, terminal)),
    );
  } finally {
    await connection.close();
  }
}

async function watchOne(
  connection: Connection,
  resource: string,
  { json }: WatchOptions,
  { stdout, interrupted }: Terminal,
): Promise<void> {
  let [seen, printed] = ["", ""];
  const searchPermits = followPermits();
  while (!interrupted.aborted) {
    const status = await readHolders(connection, resource, searchPermits);
    const { verdict, holder, permits = [], readers = [] } = status;
    const holders = [holder, ...permits.map((permit) => permit.holder), ...readers];
    const state =
      verdict === "held" ? `held ${holders.map((each) => each?.token).join(" ")}` : verdict;
    // While somebody acquires the lock, the votes are split for a moment. Servers may be slow for a moment, too.
    const isLasting = verdict === "held" || verdict === "free" || state === seen;
    if (state !== printed && isLasting) {
      const time = new Date();
      const line = json
        ? jsonLine({
            time,
            ...statusJson(await addPermitWaiters(connection, status), connection.settings),
          })
        : `${time.toISOString()} ${verdictText(status)}\n`;
      stdout.write(line);
      printed = state;
    }
    seen = state;
    await sleep(INTERVAL_MS, undefined, { signal: interrupted }).catch(() => {});
  }
}
