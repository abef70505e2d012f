import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { editText, processState } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { folder } from "./bundle.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { type RunningScript, startScript, waitFor } from "./start-script.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

/**
 * Only root can start a process of another user. So this module takes the kernel's place in redlatch and its watchdog:
 * it refuses signals for the process whose ID is in the file `foreign`. That process leads its own group,
 * unless the job runs in the foreground.
 */
const refuseSignals = join(folder, "refuse-signals.cjs");
writeFileSync(
  refuseSignals,
  `const { ChildProcess } = require("node:child_process");
  const { existsSync, readFileSync } = require("node:fs");
  const isForeign = (pid) => existsSync("foreign") && Math.abs(pid) === Number(readFileSync("foreign"));
  const [kill, killChild] = [process.kill, ChildProcess.prototype.kill];
  process.kill = (pid, signal) => {
    if (isForeign(pid)) throw Object.assign(new Error("kill EPERM"), { code: "EPERM" });
    return kill(pid, signal);
  };
  ChildProcess.prototype.kill = function (signal) {
    return !isForeign(this.pid) && killChild.call(this, signal);
  };`,
);

const STEP = `perl -e 'setpgrp; open FILE, ">foreign"; print FILE $$; close FILE;
  print "step $$\\n"; close STDOUT; close STDERR; sleep 60'`;

const environment = (): object => ({
  ...locks.environment,
  NODE_OPTIONS: `--require "${refuseSignals}"`,
});

const start = (words: string, job: string): RunningScript =>
  startScript(`exec node "$CLI" ${words} --grace 300ms "$NAME" -- ./job`, job, environment());

const findStep = async ({ hears }: RunningScript): Promise<number> =>
  Number(await hears(/(?<=step )\d+/));

const LEFT_BEHIND = `${STEP} & until [ -s foreign ]; do sleep 0.1; done; exit 3`;
/** As under sudo, it stays in the group and shows no mark. It has lost its parent before redlatch can see it. */
const ORPHAN = `sleep 0.2; (env -u REDLATCH_JOBS ${editText(STEP, ["setpgrp; ", ""])} &)
  until [ -s foreign ]; do sleep 0.1; done; exit 3`;

it.concurrent.each([
  ["a step at --max-time", "run --max-time 2s", `${STEP}; true`, undefined, 124],
  ["the command at --max-time", "run --max-time 2s", `exec ${STEP}`, undefined, 124],
  ["a step after the command", "elect", LEFT_BEHIND, undefined, 3],
  ["an orphan in the foreground", "run --foreground", ORPHAN, undefined, 3],
  ["a step after SIGTERM", "run", `${STEP}; true`, "SIGTERM", 143],
])("redlatch keeps the lock while it cannot end %s", async (_, words, job, signal, status) => {
  const script = start(words, job);
  const step = await findStep(script);
  if (signal) process.kill(script.pid, signal);
  await script.hears(new RegExp(`cannot .* process ${step} \\(.*perl\\).*keeping the lock`));
  // Long enough for a release that should not happen.
  await sleep(500);
  expect((await locks.redlock.inspect(script.name)).verdict).toBe("held");
  process.kill(step, "SIGKILL");
  expect((await script.ended).status).toBe(status);
  await locks.redlock.using(script.name, { waitMs: 5_000 }, () => {});
});

it.concurrent.each([
  ["a step", "run", `${STEP}; true`],
  ["the command", "elect", `exec ${STEP}`],
])("redlatch names %s that survives a lost lock, and exits with 70", async (_, command, job) => {
  const script = start(`${command} --ttl 4s`, job);
  const step = await findStep(script);
  await locks.redlock.forceRelease(script.name);
  expect(await script.ended).toEqual({
    status: 70,
    text: expect.stringMatching(`cannot kill process ${step} .*the lock is lost`),
  });
  expect(processState(step)).toBe("running");
  process.kill(step, "SIGKILL");
});

it.concurrent("redlatch does not wait for an orphan of another user that reads its output", async () => {
  const reader = `{ sleep 0.05; sh -c 'echo $$ >foreign; exec cat' <&0 & }`;
  const script = startScript(
    `{ ${waitFor("foreign")}; exec node "$CLI" run --foreground "$NAME" -- echo done; } | ${reader}`,
    "",
    environment(),
  );
  expect((await script.ended).text).toBe("done\n");
});

// Other systems have no flock.
if (process.platform === "linux")
  it.concurrent("flock keeps its lock while a step runs that SIGTERM has not reached", async () => {
    const script = startScript(
      `flock lockfile ./job; flock -n lockfile true; echo held $?
      flock -w 30 lockfile echo free`,
      `${STEP} & until [ -s foreign ]; do sleep 0.1; done; kill $$`,
      {},
    );
    const step = await findStep(script);
    expect(await script.hears(/held \d/)).toBe("held 1");
    process.kill(step, "SIGKILL");
    expect((await script.ended).text).toMatch(/free\n$/);
  });
