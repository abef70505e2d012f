import type { RedisNode } from "@redlatch/core";
import type { HttpClient } from "./client.ts";
import { ask } from "./request.ts";

/**
 * How many turns of the microtask queue a command waits for others to share its request. What the core sends after one
 * reply follows within this time. With a single turn, concurrent locks need more than twice as many requests. 12 turns
 * take less than 2 µs. A timer would take a millisecond, and some runtimes have no process.nextTick.
 */
const TURNS = 12;

/** The longest request. Databases and proxies accept about a megabyte. */
const MAX_CHARACTERS = 32_000;

/** A command and the promise of its reply. */
interface Entry {
  readonly command: readonly string[];
  readonly signal: AbortSignal;
  readonly resolve: (reply: unknown) => void;
  readonly reject: (reason: unknown) => void;
}

/** Creates the function that sends commands to one database. Commands of the same tick share a request. */
export function createSender(http: HttpClient): RedisNode["send"] {
  let open: Entry[];
  let room = 0;
  const leave = async (entries: Entry[]): Promise<void> => {
    for (let turn = 0; turn < TURNS; turn++) await undefined;
    // Later commands start another request.
    room = 0;
    exchange(http, entries);
  };
  return (command, { signal }) =>
    new Promise((resolve, reject) => {
      if (signal.aborted) throw signal.reason;
      const size = `${command}`.length;
      room -= size;
      if (room < 0) {
        room = MAX_CHARACTERS - size;
        open = [];
        leave(open);
      }
      open.push({ command, signal, resolve, reject });
    });
}

function exchange(http: HttpClient, entries: readonly Entry[]): void {
  const cutoff = entries.length > 1 ? new AbortController() : undefined;
  /** Rejects commands whose signal has aborted. Ends the request if none are left. */
  const rejectAborted = (): Entry[] => {
    const left = entries.filter(({ signal, reject }) => !signal.aborted || reject(signal.reason));
    if (left.length === 0) cutoff?.abort();
    return left;
  };
  const sent = rejectAborted();
  const [first, second] = sent;
  if (!first) return;
  const answer = ask(
    http,
    sent.map(({ command }) => command),
    (second ? cutoff! : first).signal,
  );
  sent.forEach(({ signal, resolve, reject }, index) => {
    // One function for all, because a signal keeps it only once. Node 20 warns of more than ten listeners.
    if (second) signal.addEventListener("abort", rejectAborted);
    answer
      .then((replyTo) => replyTo(index))
      .then(resolve, reject)
      .then(() => signal.removeEventListener("abort", rejectAborted));
  });
}
