import { beforeEach, expect, it } from "vitest";
import { ScriptNode, scripts } from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const KEYS = ["lock", "record"];
const LOCK = { value: "mine:host", remainingMs: 1_000 };

const lead = () => node.set("lock", LOCK.value, LOCK.remainingMs);
const writeRecord = (ttlMs: number) =>
  node.run(scripts.ELECTION_WRITE_RECORD, KEYS, LOCK.value, "mine 42", ttlMs);
const readLeader = () => node.run(scripts.ELECTION_READ_LEADER, KEYS);

it("a leader writes its record, and renews it with the same command", () => {
  lead();
  expect(writeRecord(2_000)).toBe(1);
  expect(node.dump()).toEqual({ lock: LOCK, record: { value: "mine 42", remainingMs: 2_000 } });
  node.advance(400);
  expect(writeRecord(2_000)).toBe(1);
  expect(node.dump()["record"]).toEqual({ value: "mine 42", remainingMs: 2_000 });
});

it("a leader replaces the record of the previous leader", () => {
  lead();
  node.set("record", "previous 41", 9_000);
  expect(writeRecord(2_000)).toBe(1);
  expect(node.dump()).toEqual({ lock: LOCK, record: { value: "mine 42", remainingMs: 2_000 } });
});

it("a leader deletes its record with a TTL of 0", () => {
  lead();
  writeRecord(2_000);
  expect(writeRecord(0)).toBe(1);
  expect(node.dump()).toEqual({ lock: LOCK });
});

it("a former leader's late command neither replaces nor deletes the next leader's record", () => {
  node.set("lock", "next:host", 1_000);
  node.set("record", "next 43", 2_000);
  node.expectNoChange(() => expect(writeRecord(2_000)).toBe(0));
  node.expectNoChange(() => expect(writeRecord(0)).toBe(0));
});

it("a former leader's late command writes no record while the lock is free", () => {
  node.expectNoChange(() => expect(writeRecord(2_000)).toBe(0));
});

it.each(["token", "42", "some data", "token:worker 7"])(
  "a leader does not overwrite %j, which is not a record",
  (data) => {
    lead();
    node.set("record", data, 500);
    node.expectNoChange(() => expect(writeRecord(2_000)).toBe(0));
  },
);

it("a read of the leader returns the holder, and its record once there is one", () => {
  lead();
  node.expectNoChange(() => expect(readLeader()).toBe("held 1000 mine:host\n"));
  writeRecord(2_000);
  node.expectNoChange(() => expect(readLeader()).toBe("held 1000 mine:host\nmine 42"));
});

it("a record that has outlived its lock names no leader", () => {
  node.set("record", "mine 42", 2_000);
  node.expectNoChange(() => expect(readLeader()).toBe(""));
});
