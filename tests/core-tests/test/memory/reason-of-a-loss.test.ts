import { expect, it } from "vitest";
import { type Fault, only, refused } from "./recording-node.ts";
import { createSetup, heard } from "./test-setup.ts";

it("a lease that ends at maxHoldMs names the limit in its signal, in the event and in the error of `using`", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000, maxHoldMs: 1_500, onLost: "throw" });
  const losses = heard(redlock, "lost");
  let reason: unknown;
  const using = setup.watch(
    redlock.using("a", async ({ signal }) => {
      await new Promise<void>((resolve) => void setup.clock.after(3_500, resolve));
      reason = signal.reason;
    }),
  );
  await setup.clock.advance(3_500);
  const namesLimit = { message: expect.stringContaining("maxHoldMs (1500 ms)") };
  expect(reason).toMatchObject({ ...namesLimit, code: "HOLD_LIMIT" });
  expect(using.error).toMatchObject({ ...namesLimit, code: "LEASE_LOST" });
  expect(losses).toMatchObject([{ error: namesLimit }]);
});

it.each([
  ["granted", (_: unknown, execute: () => Promise<unknown>) => execute()],
  ["refused", refused],
] as [string, Fault][])(
  "a lease that ends at maxHoldMs names the limit if an extension in progress is %s after that",
  async (_, fault) => {
    const setup = createSetup(3);
    const redlock = setup.redlock({
      ttlMs: 1_000,
      maxHoldMs: 1_200,
      nodeTimeoutMs: 400,
      onLost: "throw",
    });
    const losses = heard(redlock, "lost");
    let reason: unknown;
    const using = setup.watch(
      redlock.using("a", async ({ signal }) => {
        await new Promise<void>((resolve) => void setup.clock.after(3_500, resolve));
        reason = signal.reason;
      }),
    );
    await setup.clock.advance(900);
    for (const node of setup.nodes) {
      node.fault = only("extend", async (...command) => {
        await new Promise<void>((resolve) => void setup.clock.after(300, resolve));
        return fault(...command);
      });
    }
    await setup.clock.advance(2_600);
    const namesLimit = { message: expect.stringContaining("maxHoldMs (1200 ms)") };
    expect(reason).toMatchObject({ ...namesLimit, code: "HOLD_LIMIT" });
    expect(using.error).toMatchObject({ ...namesLimit, code: "LEASE_LOST" });
    expect(losses).toMatchObject([{ error: namesLimit }]);
  },
);

it("A lease that expires names its TTL, which may have been meant in seconds", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 30 }).acquire("a"));
  await setup.clock.advance(30);
  expect(() => lease.assertHeld()).toThrow("its deadline has passed (ttlMs: 30)");
});

it("a lease that ends because its extensions were refused has the votes of the last one, and names their causes", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000, autoExtend: true });
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) {
    node.fault = only("extend", () => Promise.reject(new Error("NOPERM no right to evalsha")));
  }
  await setup.clock.advance(3_000);
  expect(lease.signal.reason).toBe(losses[0]?.error);
  expect(losses[0]?.error.votes.map(({ outcome }) => outcome)).toEqual(Array(3).fill("failed"));
  expect(losses[0]?.error.message).toMatch(/deadline has passed.*node-1: NOPERM no right/);
});

it("a lease that ends because its extensions were refused does not report one that the next one made good", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) node.fault = () => Promise.reject(new Error("ECONNRESET"));
  await setup.failure(lease.extend());
  for (const node of setup.nodes) node.fault = undefined;
  await setup.run(lease.extend());
  await setup.clock.advance(3_000);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST", votes: [] });
  expect(String(lease.signal.reason)).not.toContain("ECONNRESET");
});
