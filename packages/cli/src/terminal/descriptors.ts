import { createWriteStream, lstatSync, readdirSync, readlinkSync } from "node:fs";
import { isatty } from "node:tty";
import { unlessGone } from "../errors/unless-gone.ts";

/**
 * Replaces Node's own outputs. These make a pipe non-blocking for every process that shares it, whose writes then fail.
 * They also stop the event loop while a terminal is paused.
 */
export function shareOutputs(): void {
  for (const [name, fd] of Object.entries({ stdout: 1, stderr: 2 }))
    Object.defineProperty(process, name, {
      value: Object.assign(createWriteStream("", { fd, autoClose: false }), { isTTY: isatty(fd) }),
    });
}

/** The file descriptors above 2 that this process was started with. Call it before any is opened. Needs Linux. */
export function findInheritedDescriptors(): readonly number[] {
  const own = readDescriptors(process.pid);
  const hasBothEnds = (pipe: string): boolean =>
    new Set([...own].flatMap(([fd, target]) => (target === pipe ? readAccess(fd) : []))).size > 1;
  const parents = [...readDescriptors(process.ppid).values()];
  // Node has both ends of its own pipes, and nobody else has any.
  const isOwnPipe = (target: string): boolean =>
    target.startsWith("pipe:") &&
    hasBothEnds(target) &&
    ![...parents, own.get(0), own.get(1), own.get(2)].includes(target);
  return [...own].flatMap(([fd, target]) =>
    fd <= 2 || target.startsWith("anon_inode:") || isOwnPipe(target) ? [] : fd,
  );
}

/** The mode of a descriptor's link shows whether it is open for reading or for writing. */
const readAccess = (fd: number): number => lstatSync(`/proc/${process.pid}/fd/${fd}`).mode;

function readDescriptors(pid: number): ReadonlyMap<number, string> {
  const targets = new Map<number, string>();
  for (const fd of unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
    const target = unlessGone(() => readlinkSync(`/proc/${pid}/fd/${fd}`));
    if (target) targets.set(Number(fd), target);
  }
  return targets;
}
