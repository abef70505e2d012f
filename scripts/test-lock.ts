import { mkdirSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { inRepository } from "./repository.mjs";

// turbo and `pnpm -r` start the tests of several packages concurrently. But each run uses all cores, and installs,
// fetches and builds into the same folders. So the runs take turns.

/** A symbolic link to the holder's process ID. Unlike a file, it is created with its content in one step. */
const LOCK = inRepository(".cache/tests.lock");

const RETRY_MS = 500;

/** Waits until no other package's tests run in this checkout, and holds the lock until this process exits. */
export async function acquireTestLock(): Promise<void> {
  mkdirSync(dirname(LOCK), { recursive: true });
  for (let attempt = 1; !tryAcquire(); attempt++) {
    if (isAbandoned()) rmSync(LOCK, { force: true });
    else if (attempt === 1) console.log(`Waiting for another package's tests, which hold ${LOCK}`);
    await sleep(RETRY_MS);
  }
  process.once("exit", () => rmSync(LOCK, { force: true }));
}

function tryAcquire(): boolean {
  try {
    symlinkSync(String(process.pid), LOCK);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** Returns whether the holder was killed. Its ID then belongs to no process, or to another user's. */
function isAbandoned(): boolean {
  try {
    process.kill(Number(readlinkSync(LOCK)), 0);
    return false;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === "ESRCH" || code === "EPERM";
  }
}
