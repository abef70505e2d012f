import { setTimeout as sleep } from "node:timers/promises";
import { editText, processState } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { type RunningScript, startScript, waitFor } from "./start-script.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

const isLinux = process.platform === "linux";
const redlatch = (words: string): string => `node "$CLI" ${words} --grace 300ms "$NAME" --`;
const start = (lock: string, job: string): RunningScript =>
  startScript(`exec ${lock} ./job`, job, locks.environment);

/** Starts a process in a session of its own, which ignores SIGTERM and prints its ID. Its parent is the job. */
const STEP = `perl -MPOSIX -e 'setsid; $SIG{TERM} = "IGNORE"; print "process $$\\n";
  close STDOUT; close STDERR; sleep 60' &`;
/** The same without a parent. */
const DAEMON = `(${STEP})`;
const WORK = "echo working; sleep 60";

type End = (script: RunningScript) => unknown;
const signalGroup =
  (signal: NodeJS.Signals): End =>
  ({ pid }) =>
    process.kill(-pid, signal);

/** Ends a job while it works, and returns the state of the process that it has named. Then kills that. */
async function findStateAfter(script: RunningScript, end: End): Promise<string> {
  const pid = Number(await script.hears(/(?<=process )\d+/));
  await script.hears(/working/);
  await end(script);
  await script.ended;
  const state = await locks.redlock.using(script.name, { waitMs: 30_000 }, () => processState(pid));
  if (state !== "gone") process.kill(pid, "SIGKILL");
  return state;
}

const ENDS: readonly (readonly [event: string, words: string, end: End])[] = [
  ["SIGTERM", "run", signalGroup("SIGTERM")],
  ["SIGHUP", "elect", signalGroup("SIGHUP")],
  ["Ctrl-C", "run --foreground", signalGroup("SIGINT")],
  ["SIGTERM", "run --foreground", signalGroup("SIGTERM")],
  ["SIGKILL", "run --foreground --ttl 4s", signalGroup("SIGKILL")],
  ["--max-time", "run --max-time 4s", () => {}],
  ["a lost lock", "run --ttl 4s", ({ name }) => locks.redlock.forceRelease(name)],
];

// Other systems have no flock, and do not show sessions.
if (isLinux) {
  it.concurrent("a daemon outlives SIGTERM under flock", async () => {
    const script = start("flock -o lockfile", `${DAEMON}; ${WORK}`);
    expect(await findStateAfter(script, signalGroup("SIGTERM"))).toBe("running");
  });

  it.concurrent.each(ENDS)(
    "%s under %s ends a step in its own session, but no daemon",
    async (_, words, end) => {
      const daemon = editText(DAEMON, ["process", "daemon"]);
      const script = start(redlatch(words), `${daemon}; ${STEP} ${WORK}`);
      const daemonPid = Number(await script.hears(/(?<=daemon )\d+/));
      // In the foreground, redlatch looks at the job every two seconds, or more often.
      if (words.includes("--foreground")) await script.hears(/process/).then(() => sleep(5_000));
      expect(await findStateAfter(script, end)).toBe("gone");
      expect(processState(daemonPid)).toBe("running");
      process.kill(daemonPid, "SIGKILL");
    },
  );

  // That is what redlatch sees if it hears of the command's exit before it gets the group's signal.
  it.concurrent("SIGTERM for only the command in the foreground ends its step", async () => {
    const script = start(redlatch("run --foreground"), `${STEP} echo command $$ working; wait`);
    const state = await findStateAfter(script, async ({ hears }) => {
      const command = Number(await hears(/(?<=command )\d+/));
      await sleep(5_000);
      process.kill(command, "SIGTERM");
    });
    expect(state).toBe("gone");
  });

  it.concurrent("a daemon that a job starts while it is stopped lives on", async () => {
    const job = `restore() { ${DAEMON}; exit 1; }; trap restore TERM; echo working; sleep 60 & wait`;
    const script = start(redlatch("run"), job);
    await script.hears(/working/);
    process.kill(script.pid, "SIGTERM");
    expect(await findStateAfter(script, () => {})).toBe("running");
  });
}

it.concurrent("a job that survives SIGHUP can leave a daemon behind", async () => {
  const job = `trap 'echo hung up' HUP; ${STEP} echo working; ${waitFor("go")}`;
  const state = await findStateAfter(start(redlatch("run"), `${job}; true`), async (script) => {
    process.kill(script.pid, "SIGHUP");
    await script.hears(/hung up/);
    // Longer than --grace.
    await sleep(400);
    script.touch("go");
  });
  expect(state).toBe("running");
});

it.concurrent("a job that answers SIGINT with exit code 0 leaves no step behind", async () => {
  const step = editText(STEP, ["IGNORE", "DEFAULT"]);
  const job = `trap 'exit 0' INT; ${step} echo working; ${waitFor("go")}`;
  const script = start(`node "$CLI" run --grace 3s "$NAME" --`, job);
  expect(await findStateAfter(script, signalGroup("SIGINT"))).toBe("gone");
});

it.concurrent("the watchdog ends a step whose parent has died of an earlier SIGTERM", async (test) => {
  const lock = `node "$CLI" run --ttl 6s "$NAME" --`;
  const script = start(lock, `${STEP} echo command $$ working; wait`);
  const state = await findStateAfter(script, async ({ pid, hears }) => {
    const command = Number(await hears(/(?<=command )\d+/));
    process.kill(pid, "SIGTERM");
    await test.expect.poll(() => processState(command)).toBe("gone");
    process.kill(pid, "SIGKILL");
  });
  expect(state).toBe("gone");
});

it.concurrent("an orphan in the session of a nested job belongs to the outer one", async () => {
  const orphan = editText(DAEMON, ["setsid; ", ""]);
  const script = start(
    `${redlatch("run --ttl 4s")} perl -MPOSIX -e 'fork ? wait : (setsid, exec @ARGV)'`,
    `${orphan}; ${WORK}`,
  );
  expect(await findStateAfter(script, ({ name }) => locks.redlock.forceRelease(name))).toBe("gone");
});
