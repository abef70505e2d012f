import { forget, once, type RedisNode, type Redlock } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

const DAY_MS = 86_400_000;
const TOMBSTONE_KEY = "result-00gd0:tombstone-044xi:lock:once:a";

const fill = (redlock: Redlock, keepMs = 10) => once(redlock, "a", { keepMs }, () => "short");
const refill = (redlock: Redlock) => forget(redlock, "a").then(() => fill(redlock));

const PASTS: Record<string, (redlock: Redlock) => Promise<unknown>> = {
  "is new": async () => {},
  "was forgotten": (redlock) => forget(redlock, "a"),
  "was forgotten and filled": refill,
};

describe.each([1, 3])("on %i nodes", (nodes) => {
  describe.each(Object.entries(PASTS))("for a key that %s", (_, past) => {
    it.each([
      { stallMs: 2_800, workMs: 6_000, duplicates: 1, keepMs: DAY_MS },
      { stallMs: 5_700, workMs: 6_000, duplicates: 1, keepMs: DAY_MS },
      { stallMs: 8_000, workMs: 60_000, duplicates: 4, keepMs: 100 },
    ])(
      "work of $workMs ms is stored although $duplicates calls have timed out in a stall of $stallMs ms",
      async ({ stallMs, workMs, duplicates, keepMs }) => {
        const deployment = new Deployment(nodes);
        let stall = Promise.resolve();
        const start = () => {
          const redlock = deployment.redlock({ ttlMs: 2_000, waitMs: 1_000 }, (node) => ({
            ...node,
            send: (...args) => stall.then(() => node.send(...args)),
          }));
          redlock.on("nodeFailed", () => {});
          return redlock;
        };
        let charges = 0;
        const charge = () => deployment.sleep(workMs).then(() => ++charges);
        const deliver = () => once(start(), "a", { keepMs }, charge).catch((error) => error.code);
        await deployment.run(past(start()));
        await deployment.clock.advance(100);

        const first = deliver();
        await deployment.clock.advance(500);
        stall = deployment.sleep(stallMs);
        const during = await deployment.run(
          Promise.all(Array.from({ length: duplicates }, deliver)),
        );
        expect(during).toEqual(Array(duplicates).fill("QUORUM_UNREACHABLE"));
        expect(await deployment.run(first)).toEqual({ value: 1, ran: true });
        expect(await deployment.run(deliver())).toEqual({ value: 1, ran: false });
      },
    );
  });
});

it("on one node, a tombstone that a value has replaced stays in a second key for the rest of its life", async () => {
  const deployment = new Deployment(1);
  const [redlock, server] = [deployment.redlock(), deployment.servers[0]!];
  await deployment.run(forget(redlock, "a"));
  await deployment.clock.advance(DAY_MS / 2);
  await deployment.run(fill(redlock));
  expect(await server.send(["GET", TOMBSTONE_KEY])).toMatch(/^\d+ 0 $/);
  expect(await server.send(["PTTL", TOMBSTONE_KEY])).toBeCloseTo(DAY_MS / 2, -3);
});

it("on one node, a later tombstone does not shorten the life of an earlier one", async () => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock();
  await deployment.run(fill(redlock, DAY_MS));
  await deployment.run(refill(redlock).then(() => refill(redlock)));
  expect(await deployment.servers[0]!.send(["PTTL", TOMBSTONE_KEY])).toBeCloseTo(2 * DAY_MS, -3);
});

it.each([
  ["on one node for a key that was never forgotten", 1, fill],
  ["on three nodes", 3, refill],
])("once sends no key of a tombstone %s", async (_, nodes, call) => {
  const deployment = new Deployment(nodes);
  const sent: string[] = [];
  const redlock = deployment.redlock({}, (node) => ({
    ...node,
    send(command, options) {
      sent.push(...command);
      return node.send(command, options);
    },
  }));
  for (let run = 0; run < 3; run++) {
    expect(await deployment.run(call(redlock))).toMatchObject({ ran: true });
    await deployment.clock.advance(20);
  }
  expect(sent).not.toContain(TOMBSTONE_KEY);
});

const denyTombstone = (node: RedisNode): RedisNode => ({
  ...node,
  send: (command, options) =>
    command.includes(TOMBSTONE_KEY)
      ? Promise.reject(new Error("NOPERM No permissions to access a key"))
      : node.send(command, options),
});

it.each([
  ["allows", undefined],
  ["denies", denyTombstone],
])(
  "a forgotten value stays forgotten after two later ones have expired, if the ACL %s the key of the tombstone",
  async (_, adapt) => {
    const deployment = new Deployment(1);
    const start = () => deployment.redlock({}, adapt);
    const options = { keepMs: DAY_MS, ttlMs: 100, autoExtend: false };
    const late = once(start(), "a", options, () => deployment.sleep(60_000).then(() => "old"));
    for (const call of [refill, fill]) {
      await deployment.clock.advance(200);
      expect(await deployment.run(call(start()))).toMatchObject({ ran: true });
    }
    await expect(deployment.run(late)).rejects.toMatchObject({
      code: "RESULT_NOT_STORED",
      cause: { message: expect.stringContaining("forgotten the key") },
    });
    expect(await deployment.run(fill(start()))).toMatchObject({ ran: true });
  },
);

it("a value wakes its waiters although the ACL denies the key of the tombstone", async () => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock({}, denyTombstone);
  await deployment.run(forget(redlock, "a"));
  let messages = 0;
  await deployment.servers[0]!.subscribe("lock:once:a", () => messages++);
  await deployment.run(fill(redlock));
  expect(messages).toBe(1);
});
