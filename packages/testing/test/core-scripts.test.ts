import { describe, expect, it } from "vitest";
import {
  ACQUIRE,
  EXTEND,
  READ_HOLDER,
  RELEASE,
  REPAIR,
  type Script,
} from "../../core/test/scripts.ts";
import { memoryNode } from "../src/index.ts";

/** A node at a time set by hand, with two keys to lock. */
function lockNode() {
  const clock = { now: 1_000, wallMs: () => clock.now };
  const node = memoryNode({ clock });
  const call = ({ sha, lua }: Script, keys: string[], ...argv: string[]) => {
    const rest = [String(keys.length), ...keys, ...argv];
    try {
      return node.execute(["EVALSHA", sha, ...rest]);
    } catch {
      return node.execute(["EVAL", lua, ...rest]);
    }
  };
  return { clock, node, call };
}

const both = ["lock:a", "lock:b"];

it("ACQUIRE sets all keys, or says who holds one and for how long", () => {
  const { clock, node, call } = lockNode();
  expect(call(ACQUIRE, both, "mine", "10000")).toBe(1);
  expect(node.dump()).toEqual({
    "lock:a": { value: "mine", remainingMs: 10_000 },
    "lock:b": { value: "mine", remainingMs: 10_000 },
  });
  clock.now += 1;
  expect(call(ACQUIRE, ["lock:b", "lock:c"], "other", "10000")).toBe("held 9999 mine");
  expect(node.execute(["EXISTS", "lock:c"])).toBe(0);
});

it("ACQUIRE is idempotent for the same value, including the TTL", () => {
  const { clock, node, call } = lockNode();
  call(ACQUIRE, both, "mine", "10000");
  clock.now += 4_000;
  expect(call(ACQUIRE, both, "mine", "10000")).toBe("again");
  expect(node.execute(["PTTL", "lock:a"])).toBe(6_000);
});

it("ACQUIRE takes a key that has expired", () => {
  const { clock, call } = lockNode();
  call(ACQUIRE, both, "mine", "100");
  clock.now += 100;
  expect(call(ACQUIRE, both, "other", "100")).toBe("held 0 mine");
  clock.now += 1;
  expect(call(ACQUIRE, both, "other", "100")).toBe(1);
});

it("ACQUIRE fails on a key of another type", () => {
  const { node, call } = lockNode();
  node.execute(["HSET", "lock:b", "f", "v"]);
  expect(() => call(ACQUIRE, both, "mine", "100")).toThrow(/^WRONGTYPE /);
  expect(node.execute(["EXISTS", "lock:a"])).toBe(0);
});

it("EXTEND raises the TTL of all keys and never shortens one", () => {
  const { node, call } = lockNode();
  call(ACQUIRE, both, "mine", "1000");
  node.execute(["PEXPIRE", "lock:b", "5000"]);
  expect(call(EXTEND, both, "mine", "3000")).toBe(1);
  expect(both.map((key) => node.execute(["PTTL", key]))).toEqual([3_000, 5_000]);
});

it("EXTEND distinguishes a missing key from one of another holder", () => {
  const { node, call } = lockNode();
  call(ACQUIRE, ["lock:a"], "mine", "1000");
  expect(call(EXTEND, both, "mine", "3000")).toBe(0);
  expect(node.execute(["PTTL", "lock:a"])).toBe(1_000);
  call(ACQUIRE, ["lock:b"], "other", "1000");
  expect(call(EXTEND, both, "mine", "3000")).toBe("held 1000 other");
});

it("RELEASE deletes the keys that have the value and nothing else", () => {
  const { node, call } = lockNode();
  call(ACQUIRE, ["lock:a"], "mine", "1000");
  call(ACQUIRE, ["lock:b"], "other", "1000");
  expect(call(RELEASE, [...both, "lock:c"], "mine", "0")).toBe(0);
  expect(node.dump()).toEqual({ "lock:b": { value: "other", remainingMs: 1_000 } });
});

it("RELEASE keeps the key for the given milliseconds", () => {
  const { node, call } = lockNode();
  call(ACQUIRE, both, "mine", "1000");
  expect(call(RELEASE, both, "mine", "250")).toBe(1);
  expect(both.map((key) => node.execute(["PTTL", key]))).toEqual([250, 250]);
});

it("READ_HOLDER returns the holding with the shortest time, the first other one, or nothing", () => {
  const { node, call } = lockNode();
  expect(call(READ_HOLDER, both, "mine")).toBe("");
  call(ACQUIRE, both, "mine", "1000");
  node.execute(["PEXPIRE", "lock:b", "400"]);
  expect(call(READ_HOLDER, both, "mine")).toBe("held 400 mine");
  expect(call(READ_HOLDER, both, "other")).toBe("held 1000 mine");
  node.execute(["PERSIST", "lock:a"]);
  expect(call(READ_HOLDER, ["lock:a"], "other")).toBe("held -1 mine");
});

const fence = (token: string, ttl = "90000000") => ["fence", token, "fenceTtl", ttl];

describe("the core's ACQUIRE with fencing", () => {
  const keys = [...both, "fence:a", "fence:b"];
  const proposal = (token: string) => [...fence(token), "bound", "10000000"];
  const fences = (node: ReturnType<typeof memoryNode>) =>
    node.execute(["MGET", "fence:a", "fence:b"]);

  it("ACQUIRE with fencing sets all keys, and stores a candidate that is above all fences", () => {
    const { node, call } = lockNode();
    node.execute(["SET", "fence:b", "999999"]);
    expect(call(ACQUIRE, keys, "mine", "10000", ...proposal("1000000"))).toBe(1);
    expect(node.dump()).toEqual({
      "lock:a": { value: "mine", remainingMs: 10_000 },
      "lock:b": { value: "mine", remainingMs: 10_000 },
      "fence:a": { value: "1000000", remainingMs: 90_000_000 },
      "fence:b": { value: "1000000", remainingMs: 90_000_000 },
    });
  });

  it("ACQUIRE with fencing stores no candidate that is equal to a fence or below it, and returns that fence", () => {
    const { node, call } = lockNode();
    node.execute(["SET", "fence:b", "1000000"]);
    const reply = call(ACQUIRE, keys, "mine", "10000", ...proposal("1000000"));
    expect(reply).toBe("fence 1000000");
    expect(fences(node)).toEqual([null, "1000000"]);
    expect(node.execute(["GET", "lock:a"])).toBe("mine");
  });

  it.each(["11000001", "9007199254740993", "1e+21", "-9000001"])(
    "ACQUIRE with fencing stores no candidate that is too far from the node's time, and returns that time: %s",
    (candidate) => {
      const { node, call } = lockNode();
      const reply = call(ACQUIRE, keys, "mine", "10000", ...proposal(candidate));
      expect(reply).toBe("fence 1000000");
      expect(fences(node)).toEqual([null, null]);
    },
  );

  it("ACQUIRE with fencing writes all digits of large numbers", () => {
    const { clock, call } = lockNode();
    clock.now = 1_760_000_000_000.5;
    const argv = ["mine", "10000", ...proposal("1")];
    expect(call(ACQUIRE, keys, ...argv)).toBe("fence 1760000000000500");
  });

  it("ACQUIRE with fencing touches no fence if a key has another holder", () => {
    const { node, call } = lockNode();
    call(ACQUIRE, ["lock:b"], "other", "1000");
    const argv = ["mine", "10000", ...proposal("1000000")];
    expect(call(ACQUIRE, keys, ...argv)).toBe("held 1000 other");
    expect(fences(node)).toEqual([null, null]);
  });

  it("ACQUIRE with fencing does not claim to have stored an equal candidate when it is repeated", () => {
    const { clock, node, call } = lockNode();
    const argv = ["mine", "10000", ...proposal("1000000")];
    call(ACQUIRE, keys, ...argv);
    const dump = node.dump();
    expect(call(ACQUIRE, keys, ...argv)).toBe("again 1000000");
    expect(node.dump()).toEqual(dump);
    clock.now += 1;
    expect(call(ACQUIRE, keys, ...argv)).toBe("again 1000000");
    expect(node.execute(["PTTL", "fence:a"])).toBe(89_999_999);
  });

  it("REPAIR raises fences without a limit, each by itself and whatever the time is", () => {
    const { node, call } = lockNode();
    call(ACQUIRE, ["lock:a"], "mine", "10000");
    node.execute(["SET", "fence:a", "6000000000"]);
    expect(call(REPAIR, keys, "mine", "10000", ...fence("5000000000"))).toBe("again");
    expect(node.execute(["GET", "lock:b"])).toBe("mine");
    expect(fences(node)).toEqual(["6000000000", "5000000000"]);
  });

  it("ACQUIRE with fencing changes nothing if a fence is not a number", () => {
    const { node, call } = lockNode();
    node.execute(["SET", "fence:b", "theirs"]);
    const argv = ["mine", "10000", ...proposal("1000000")];
    expect(() => call(ACQUIRE, keys, ...argv)).toThrow(/^ERR /);
    expect(node.execute(["EXISTS", "lock:a"])).toBe(0);
  });
});

describe("the core's EXTEND with fencing", () => {
  const keys = [...both, "fence:a", "fence:b"];

  it("EXTEND with fencing raises TTLs and fences, and lowers neither", () => {
    const { node, call } = lockNode();
    call(ACQUIRE, both, "mine", "1000");
    node.execute(["SET", "fence:b", "43", "PX", "50"]);
    expect(call(EXTEND, keys, "mine", "3000", ...fence("42"))).toBe(1);
    expect(node.dump()).toEqual({
      "lock:a": { value: "mine", remainingMs: 3_000 },
      "lock:b": { value: "mine", remainingMs: 3_000 },
      "fence:a": { value: "42", remainingMs: 90_000_000 },
      "fence:b": { value: "43", remainingMs: 90_000_000 },
    });
    expect(call(EXTEND, keys, "mine", "3000", ...fence("41", "80000000"))).toBe(1);
    expect(node.dump()).toMatchObject({ "fence:a": { value: "42", remainingMs: 90_000_000 } });
  });

  it("EXTEND with fencing touches no fence if a key is missing or has another holder", () => {
    const { node, call } = lockNode();
    call(ACQUIRE, ["lock:a"], "mine", "1000");
    expect(call(EXTEND, keys, "mine", "3000", ...fence("42"))).toBe(0);
    call(ACQUIRE, ["lock:b"], "other", "1000");
    expect(call(EXTEND, keys, "mine", "3000", ...fence("42"))).toBe("held 1000 other");
    expect(node.execute(["EXISTS", "fence:a", "fence:b"])).toBe(0);
  });
});
