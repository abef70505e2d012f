import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";

const DEMO = fileURLToPath(new URL("../demo/demo.ts", import.meta.url));

it("the demo shows that a late writer corrupts data without the token, and is refused with it", async () => {
  const child = spawn(process.execPath, [DEMO], {
    stdio: ["ignore", "pipe", "pipe"],
    // Not the vitest worker's own settings, which change how a plain Node process behaves.
    env: { ...process.env, NODE_OPTIONS: "" },
    timeout: 170_000,
    killSignal: "SIGKILL",
  });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close"),
  ]);
  expect(stderr).toBe("");
  expect(stdout.replace(/^ +\d+\.\d\d s {2}/gm, "").replace(/\b\d{16}\b/g, "<token>")).toBe(
    `Three Redis servers vote on the lock, a fourth one has the balance of an account.
It is 100. A adds 10, B adds 5, both under the lock.

An account that accepts every write

A  gets the lock for 1500 ms, token <token>
A  reads 100
A  checks that it holds the lock, and is suspended (SIGSTOP) before it writes
B  gets the lock for 1500 ms, token <token>
B  reads 100
B  writes 105
A  continues (SIGCONT), unaware that it was suspended
A  writes 110
A  gets LEASE_LOST, but cannot take its write back

  The balance is 110. What B added is lost.

An account that checks the token

A  gets the lock for 1500 ms, token <token>
A  reads 100
A  checks that it holds the lock, and is suspended (SIGSTOP) before it writes
B  gets the lock for 1500 ms, token <token>
B  reads 100
B  writes 105
A  continues (SIGCONT), unaware that it was suspended
A  is refused: token <token> for "account:1" is stale: a larger one has been seen; starts again
A  gets the lock for 1500 ms, token <token>
A  reads 105
A  writes 115

  The balance is 115. What B added is kept.

SEEN: with the lock alone, a late write destroyed data. The fencing token prevented it.
`,
  );
  expect(code).toBe(0);
});
