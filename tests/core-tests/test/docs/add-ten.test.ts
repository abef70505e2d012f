import { FenceGate, type Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

const { addTen } = await runBlock<{
  addTen(redlock: Redlock, account: object): Promise<void>;
}>("docs/guides/fencing.md", "add-ten.ts");

it.each([
  { rivals: 0, outcome: "LEASE_LOST" },
  { rivals: 1, outcome: "STALE_TOKEN" },
])(
  "after a lost lock and $rivals other writers, the first example of fencing throws $outcome, and one write counts",
  async ({ rivals, outcome }) => {
    const deployment = new Deployment(1);
    const gate = new FenceGate();
    let balance = 100;
    const account = {
      async read(token: number) {
        gate.pass("account", token);
        return balance;
      },
      async write(value: number, token: number) {
        gate.pass("account", token);
        balance = value;
      },
    };
    async function writeLate(value: number, token: number): Promise<void> {
      deployment.servers[0]!.flush();
      await deployment.sleep(100);
      if (rivals > 0) await addTen(deployment.redlock(), account);
      await account.write(value, token);
    }
    const call = addTen(deployment.redlock(), { ...account, write: writeLate }).then(
      () => "added",
      (error) => error.code,
    );
    expect([await deployment.run(call), balance]).toEqual([outcome, 110]);
  },
);

it("the first example of fencing reports an overlap even if a reader's account does not check its reads", async () => {
  const deployment = new Deployment(1);
  const gate = new FenceGate();
  let balance = 100;
  const account = {
    read: async () => balance,
    async write(value: number, token: number) {
      await deployment.sleep(1_000);
      gate.pass("account", token);
      balance = value;
    },
  };
  const first = addTen(deployment.redlock(), account).catch((error) => error.code);
  await deployment.clock.advance(100);
  deployment.servers[0]!.flush();
  await deployment.run(addTen(deployment.redlock(), account));
  // The second call has overwritten the first one's write.
  expect([await first, balance]).toEqual(["LEASE_LOST", 110]);
});
