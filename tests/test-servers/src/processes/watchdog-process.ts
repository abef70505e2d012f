import { rmSync } from "node:fs";
import { createInterface } from "node:readline";

// Runs beside the tests, in a process that outlives them by a moment. Its standard input closes when the test process
// ends, even by a crash or SIGKILL. Then it ends the processes that the tests have reported and left running. It uses
// SIGKILL, because a stopped server reacts to no other signal.

const pids = new Set<number>();
const directories = new Set<string>();
const take: Readonly<Record<string, (value: string) => void>> = {
  pid: (value) => pids.add(Number(value)),
  "pid-ended": (value) => pids.delete(Number(value)),
  directory: (value) => directories.add(value),
  "directory-removed": (value) => directories.delete(value),
};

for await (const line of createInterface({ input: process.stdin })) {
  const space = line.indexOf(" ");
  take[line.slice(0, space)]?.(line.slice(space + 1));
}

for (const pid of pids) {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // The process has already ended.
  }
}
for (const directory of directories) {
  rmSync(directory, { recursive: true, force: true, maxRetries: 10, retryDelay: 50 });
}
