import { Election } from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { expect, it } from "vitest";
import { pause } from "../../recording-node.ts";
import { createSetup, type TestSetup } from "../../test-setup.ts";

const FINISHED = /\. The work under "\w+" has finished.*this error's value.*onLost: "return"$/;

function loseKeys(setup: TestSetup): void {
  setup.node(0).memory.flush();
}

it("a loss after finished work says so, names value and onLost, and lists a flush among its causes", async () => {
  const setup = createSetup(1);
  const call = setup.redlock().using("a", async () => {
    loseKeys(setup);
    await pause(setup.clock, 10_000);
    return "receipt";
  });
  const error = (await setup.failure(call)) as Error;
  expect(error).toMatchObject({ code: "LEASE_LOST", value: "receipt" });
  expect(error.message).toMatch(FINISHED);
  expect(error.message).toContain("been flushed");
  expect(error.stack).toContain(error.message);
});

it("a loss that stops the work does not say that the work has finished", async () => {
  const setup = createSetup(1);
  const call = setup.redlock().using("a", async (lease) => {
    loseKeys(setup);
    await pause(setup.clock, 10_000);
    lease.assertHeld();
  });
  const error = (await setup.failure(call)) as Error;
  expect(error).toMatchObject({ code: "LEASE_LOST" });
  expect(error.message).not.toContain("finished");
});

it("a loss at the end of await using says that the block may have finished its work", async () => {
  const setup = createSetup(1);
  const runBlock = async () => {
    await using _lease = await setup.redlock().acquire("a");
    loseKeys(setup);
    await pause(setup.clock, 10_000);
  };
  const error = (await setup.failure(runBlock())) as Error;
  expect(error.message).toMatch(/may have finished its work.*onLost: "return"$/);
});

it("a loss in a nested call does not say that the work around it has finished", async () => {
  const setup = createSetup(1);
  const locks = reentrant(setup.redlock());
  const outer = locks.using("a", async () => {
    loseKeys(setup);
    await locks.using("a", () => pause(setup.clock, 10_000));
  });
  const error = (await setup.failure(outer)) as Error;
  expect(error.message).toMatch(/A nested call has returned.*may be incomplete$/);
  expect(error.message).not.toContain("finished");
});

it("a nested call that outlasts its outer call gets only one note about its work", async () => {
  const setup = createSetup(1);
  const locks = reentrant(setup.redlock());
  const errors: unknown[] = [];
  const outer = locks.using("a", async () => {
    loseKeys(setup);
    const nested = locks.using("a", () => pause(setup.clock, 20_000));
    nested.catch((error) => errors.push(error));
    await pause(setup.clock, 10_000);
  });
  errors.push(await setup.failure(outer));
  await setup.clock.advance(20_000);
  expect(errors).toHaveLength(2);
  for (const error of errors)
    expect((error as Error).message.match(/has finished|A nested call/g)).toHaveLength(1);
});

it.each([
  ["has returned", true],
  ["has thrown the reason of its signal", false],
])("the loss of a leader whose work %s says whether that has finished", async (_, returns) => {
  const setup = createSetup(1);
  const running = new Election(setup.redlock(), "job").run(
    async ({ signal }) => {
      loseKeys(setup);
      await pause(setup.clock, 20_000);
      if (!returns) signal.throwIfAborted();
    },
    { once: true },
  );
  const error = (await setup.failure(running)) as Error;
  expect(error).toMatchObject({ code: "LEASE_LOST" });
  expect(FINISHED.test(error.message)).toBe(returns);
});
