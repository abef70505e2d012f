import * as fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import { encodePayload, matchValue } from "../src/once/payload.ts";

const MAX_BYTES = 262_144;
const TOO_LARGE = `it has more than ${MAX_BYTES} bytes`;

it("any JSON value is stored as JSON.stringify writes it", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ stringUnit: "binary" }), (value) => {
      const payload = { fingerprint: "f", value };
      expect(encodePayload(payload)).toBe(JSON.stringify(payload));
    }),
  );
});

const shared = { a: 1 };
const withToJson = <Value extends object>(value: Value, toJSON: (this: Value) => unknown) =>
  Object.assign(value, { toJSON });

it.each<[string, unknown]>([
  ["undefined", undefined],
  ["undefined members", { a: undefined, b: [undefined, null], c: undefined, d: Array(2) }],
  ["escapes", { '"\n': "\ud800\u2028\0🔒" }],
  ["unusual numbers", [-0, 1e21, 1e-7]],
  ["boxed values", [Object("a"), Object(false)]],
  ["dates", [new Date(0), new Date(NaN)]],
  ["a small Buffer", { body: Buffer.from("abc") }],
  ["the largest Buffer that fits", Buffer.alloc(131_054)],
  ["the same object twice", [shared, shared]],
  [
    "a toJSON that reads its key",
    { a: { toJSON: String }, b: [{ toJSON: (key: unknown) => key }] },
  ],
  [
    "a function with toJSON",
    withToJson(
      () => {},
      () => 1,
    ),
  ],
  ["a toJSON that returns nothing", { a: { toJSON() {} }, b: [{ toJSON() {} }] }],
  [
    "a large typed array with its own toJSON",
    withToJson(new Uint8Array(1e6), function () {
      return this.length;
    }),
  ],
  ["unusual keys", JSON.parse('{"b":1,"2":1,"__proto__":1,"toJSON":1}')],
  ["an object without a prototype", Object.assign(Object.create(null), { a: 1 })],
  ["a proxy of an array", new Proxy([1], {})],
  ["a long key without a value", { ["k".repeat(1e6)]: undefined }],
  ["the longest string that fits", "x".repeat(MAX_BYTES - '{"value":""}'.length)],
  ["deep nesting", JSON.parse(`${"[".repeat(1_500)}${"]".repeat(1_500)}`)],
])("a value with %s is stored as JSON.stringify writes it", (_, value) => {
  expect(encodePayload({ value })).toBe(JSON.stringify({ value }));
});

it("a BigInt is stored if the program has given it a toJSON", () => {
  Object.defineProperty(BigInt.prototype, "toJSON", { value: () => "big", configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(BigInt.prototype, "toJSON"));
  expect(encodePayload({ value: 1n })).toBe('{"value":"big"}');
});

const cycle: unknown[] = ["x".repeat(1_000)];
cycle.push({ cycle });

it.each<[string, unknown]>([
  ["a cycle", cycle],
  ["NaN", [NaN]],
  ["a function", { work() {} }],
  ["a symbol", [Symbol()]],
  ["a Map", new Map()],
  ["a large typed array", new Float64Array(1e6)],
  ["a toJSON that throws", { toJSON: () => JSON.parse("{") }],
])("a value with %s is refused as not JSON", (_, value) => {
  expect(() => encodePayload({ value })).toThrow("it is not JSON");
});

it.each<[string, () => unknown]>([
  ["one byte too many", () => "x".repeat(MAX_BYTES - '{"value":""}'.length + 1)],
  ["escapes that make it too long", () => "\0".repeat(50_000)],
  ["a string whose JSON no runtime can hold", () => "\0".repeat(2e8)],
  ["such a key", () => ({ ["\0".repeat(1e8)]: 1 })],
  ["billions of holes", () => Array(4e9)],
  [
    "billions of leaves",
    () => Array(1e3).fill(Array(1e3).fill(Array(1e3).fill(Array(9).fill({})))),
  ],
])("a value with %s is refused as too large", (_, createValue) => {
  expect(() => encodePayload({ value: createValue() })).toThrow(TOO_LARGE);
});

it.each<[string, (body: Buffer) => unknown]>([
  ["alone", (body) => body],
  ["in an array in an object", (body) => ({ files: [{ body }] })],
  ["in the result of a toJSON", (body) => ({ toJSON: () => ({ body }) })],
  [
    "behind a getter",
    (body) => Object.defineProperty({}, "a", { get: () => body, enumerable: true }),
  ],
])("a large Buffer %s is refused before its bytes become an array", (_, wrap) => {
  const body = Buffer.alloc(1e6);
  using toJson = vi.spyOn(Buffer.prototype, "toJSON");
  expect(() => encodePayload({ value: wrap(body) })).toThrow(TOO_LARGE);
  expect(toJson.mock.contexts.includes(body)).toBe(false);
});

it("of many rows, only those that could fit are read", () => {
  let reads = 0;
  const row = { toJSON: () => `${reads++}`.padEnd(1_000) };
  expect(() => encodePayload({ value: Array(10_000).fill(row) })).toThrow(TOO_LARGE);
  expect(reads).toBeLessThan(300);
});

it("a value that is too large matches no stored one", () => {
  const matches = matchValue(Array(4e9));
  expect(["", "{}", '{"value":[]}'].filter(matches)).toEqual([]);
});
