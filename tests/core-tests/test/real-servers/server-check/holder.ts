import { isRedlockError, type Lease, type Redlock, type UsingOptions } from "@redlatch/core";
import { pollUntil, type RealServer } from "@redlatch/test-servers";
import type { TestContext } from "vitest";
import { connect } from "./setup.ts";

/** No extension of such a lease is due during a test, so a holder has to find a restart by other means. */
export const LONG_TTL_MS = 600_000;
/** The TTL of leases that a test needs to be extended, or to expire. */
export const EXTENDED_TTL_MS = 4_500;
/** A holder needs less than a second. The rest is for a busy machine. */
export const PROMPTLY = { timeout: 8_000 };

/** Work that ignores its signal, and goes on until the test finishes it. */
export interface RunningWork<Argument = Lease> {
  /** What the work was called with. */
  readonly held: Argument;
  /** Lets the work return. Resolves with the value or the error of its call. */
  finish(): Promise<unknown>;
}

/** Resolves when `call` has started its work. */
export function startWork<Argument = Lease>(
  { onTestFinished }: TestContext,
  call: (work: (held: Argument) => Promise<void>) => Promise<unknown>,
): Promise<RunningWork<Argument>> {
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  onTestFinished(() => end());
  return new Promise((resolve, reject) => {
    const calling = call((held) => {
      resolve({ held, finish });
      return ended;
    });
    calling.then(() => reject(new Error("the call has not started its work")), reject);
    function finish(): Promise<unknown> {
      end();
      return calling.catch((error) => error);
    }
  });
}

/** Starts work under a lock, by default with the long TTL. */
export const hold = (
  context: TestContext,
  redlock: Redlock,
  resource = "a",
  options: UsingOptions = {},
): Promise<RunningWork> =>
  startWork(context, (work) =>
    redlock.using(resource, { ttlMs: LONG_TTL_MS, waitMs: 30_000, ...options }, work),
  );

export const readKey = (server: RealServer, { resources }: Lease) =>
  server.command("GET", `lock:${resources[0]}`);

export const untilKeyIsOn = (server: RealServer, lease: Lease) =>
  pollUntil("the server has the key", async () => (await readKey(server, lease)) === lease.token);

export async function expectLoss(
  { expect }: TestContext,
  { signal }: { readonly signal: AbortSignal },
): Promise<void> {
  await expect.poll(() => signal.reason?.code, PROMPTLY).toBe("LEASE_LOST");
}

/** The lease is lost, and yet a new process is refused. */
export async function expectKeyBack(
  context: TestContext,
  server: RealServer,
  lease: Lease,
): Promise<void> {
  await expectLoss(context, lease);
  await context.expect.poll(() => readKey(server, lease), PROMPTLY).toBe(lease.token);
  context.expect(await connect(context, server).tryAcquire(lease.resources)).toBeNull();
  context.expect(lease.isHeld()).toBe(false);
}

/** Resolves when the key has got a later expiry than it has now. */
export async function untilRenewed(server: RealServer, lease: Lease): Promise<void> {
  const readExpiry = async () =>
    Number(await server.command("PEXPIRETIME", `lock:${lease.resources[0]}`));
  const firstMs = await readExpiry();
  await pollUntil("the key is renewed", async () => (await readExpiry()) > firstMs + 500, {
    intervalMs: 100,
  });
}

/** When the work returns, its call throws, and releases the key. */
export async function expectReleaseAfterLoss(
  { expect }: TestContext,
  server: RealServer,
  work: RunningWork,
): Promise<void> {
  expect(await work.finish()).toSatisfy((error) => isRedlockError(error, "LEASE_LOST"));
  await expect.poll(() => readKey(server, work.held), PROMPTLY).toBeNull();
}
