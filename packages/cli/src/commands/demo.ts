import type { Command } from "commander";
import { integer } from "../arguments/integer.ts";
import { parseAddressList } from "../connection/address-list.ts";
import type { DemoOptions } from "../demo/show-demo.ts";
import type { Terminal } from "../terminal/terminal.ts";

const HELP = `
Workers compete for one lock. Each reads a counter, pauses, and writes it back plus one. Without a
lock, such updates get lost. Meanwhile one node is killed and another one hangs, and both come back.
At the end the demo compares the counter with the number of updates, and repeats the race without
the lock. A killed embedded node loses its keys, and stays down until its leases have expired.

All workers and the counter are in one process, but each worker has its own Redlock object, and with
--nodes its own connections. Only the lock keeps them apart.

With --nodes your servers are not touched: to "kill" or "hang" one, the demo refuses its own commands
or holds them back. It uses one key, lock:redlatch-demo:<random>, and removes it at the end.

Set NO_COLOR to turn colours off.

Exit code: 0 if the proof holds, 1 if not or on an error, 2 for wrong usage, 130 after Ctrl-C.

Examples:
  redlatch demo
  redlatch demo --workers 8 --seconds 30
  redlatch demo --nodes redis://10.0.0.1,redis://10.0.0.2,redis://10.0.0.3`;

/** `redlatch demo` shows the lock at work in twenty seconds. */
export function demoCommand(
  command: Command,
  terminal: Terminal,
  finish: (exitCode: number) => void,
): void {
  command
    .summary("watch workers race for a lock while nodes fail, and see that nothing is lost")
    .description("Watch workers race for one lock while nodes fail, and see that nothing is lost.")
    .option(
      "--nodes <urls>",
      "real Redis servers, redis:// or rediss://, separated by commas (default: five embedded nodes)",
      (text) => parseAddressList(text, "--nodes"),
    )
    .option("--workers <count>", "how many workers race, 2 to 50", integer(2, 50), 4)
    .option("--seconds <count>", "how long it takes, 6 to 3600", integer(6, 3600), 18)
    .addHelpText("after", HELP)
    .action(async (options: DemoOptions) => {
      // Only imported here, so that other commands start faster.
      const { showDemo } = await import("../demo/show-demo.ts");
      finish(await showDemo(options, terminal));
    });
}
