import { afterAll, beforeAll, expect, it } from "vitest";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startScript } from "./start-script.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

const status = (options: string) =>
  startScript(`node "$CLI" status job ${options}`, "", locks.environment).ended;

/** Makes a pipe with this many bytes. It has an end, so that a failing test does not fill the memory. */
const zeros = (bytes: number): string => `<(head -c ${bytes} /dev/zero 2>&-)`;
const LIMIT = 4 * 1_024 * 1_024;

it.concurrent.each([
  ["--nodes-file", ""],
  ["--cacert", ""],
  ["--cert", "--key job"],
  ["--key", "--cert <(echo '-----BEGIN CERTIFICATE-----')"],
])("%s refuses a file above the limit", async (option, others) => {
  expect(await status(`${others} ${option} ${zeros(LIMIT + 1)}`)).toEqual({
    status: 64,
    text: expect.stringMatching(`^error: ${option}: .* is larger than the limit of 4 MiB: .*\n$`),
  });
});

it.concurrent("--nodes-file reads a slow pipe to its end", async () => {
  const pipe = `<(printf '#%4000000s\\n'; sleep 0.5; echo "$REDLATCH_NODES")`;
  expect(await status(`--nodes-file ${pipe}`)).toEqual({
    status: 0,
    text: expect.stringContaining('"job" is free'),
  });
});

it.concurrent("a wrong file below the limit is refused in time, even if it is full of spaces", async () => {
  expect(await status("--nodes-file <(printf 'a%4000000sb')")).toEqual({
    status: 64,
    text: expect.stringContaining("address 1"),
  });
});
