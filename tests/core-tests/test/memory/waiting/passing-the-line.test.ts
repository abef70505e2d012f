import { ReadWriteLock } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

it("a waiter gets a lock that the clients of another library keep busy", async () => {
  const deployment = new Deployment(1);
  const server = deployment.servers[0]!;
  let isOver = false;
  // They know no line and publish nothing. Between their holds the lock is free for a sixth of the time.
  async function keepBusy() {
    for (let hold = 0; !isOver; hold++) {
      const isTaken = await server.send(["SET", "lock:a", `other${hold}`, "PX", "10000", "NX"]);
      await deployment.sleep(deployment.vary(100));
      if (isTaken) await server.send(["DEL", "lock:a"]);
      await deployment.sleep(deployment.vary(20));
    }
  }
  const redlock = deployment.redlock({ waitMs: 10_000 });
  async function countTimeouts() {
    let timeouts = 0;
    for (let call = 0; call < 40; call++) {
      await redlock.using("a", () => {}).catch(() => timeouts++);
      await deployment.sleep(deployment.vary(500));
    }
    isOver = true;
    return timeouts;
  }

  const [timeouts] = await deployment.clock.runUntil(
    Promise.all([countTimeouts(), keepBusy()]),
    600_000,
  );
  expect(timeouts).toBe(0);
});

it("the readers that wait in one process go in with the first of them, before a later writer", async () => {
  const deployment = new Deployment(3);
  const open = () => new ReadWriteLock(deployment.redlock(), "a");
  const [holder, readers, writer] = [open(), open(), open()];
  const order: string[] = [];
  const work = (name: string) => () => {
    order.push(name);
    return deployment.sleep(100);
  };

  const lease = await deployment.run(holder.write.acquire());
  const calls = [readers.read.using(work("first reader"))];
  await deployment.clock.advance(50);
  calls.push(writer.write.using(work("writer")));
  await deployment.clock.advance(50);
  calls.push(readers.read.using(work("later reader")), readers.read.using(work("later reader")));
  await deployment.clock.advance(300);
  await deployment.run(Promise.all([lease.release(), ...calls]));

  expect(order).toEqual(["first reader", "later reader", "later reader", "writer"]);
});
