import { afterEach, expect, it, vi } from "vitest";
import { fromByteString, toByteString } from "../src/redis/bytes.ts";

const fromBytes = (bytes: Iterable<number>): string => String.fromCharCode(...bytes);

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

it("text is encoded as TextEncoder does it, and decoded again", () => {
  const borders = [0, 0x7f, 0x80, 0x7ff, 0x800, 0xd7ff, 0xe000, 0xfeff, 0xffff, 0x10000, 0x10ffff];
  for (const text of [...borders.map((border) => String.fromCodePoint(border)), "Zürich 🔒"]) {
    const bytes = toByteString(text);
    expect(bytes).toBe(fromBytes(new TextEncoder().encode(text)));
    expect(fromByteString(bytes)).toBe(text);
  }
  expect(toByteString("a\ud800b")).toBe(toByteString("a\ufffdb"));
});

it("bytes that are no text are decoded as TextDecoder does it", () => {
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  // One byte of each kind that the rules tell apart, in all sequences of four.
  const kinds = [
    0x41, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc1, 0xc2, 0xe0, 0xe1, 0xed, 0xf0, 0xf1, 0xf4, 0xf5,
  ];
  for (let number = 0; number < kinds.length ** 4; number++) {
    const bytes = [12, 8, 4, 0].map((shift) => kinds[(number >> shift) & 0xf] as number);
    const text = fromByteString(fromBytes(bytes));
    if (text !== decoder.decode(Uint8Array.from(bytes))) expect.fail(`${bytes} became ${text}`);
  }
});

it("a memory node works where there is no TextEncoder, as in Jest's jsdom", async () => {
  vi.stubGlobal("TextEncoder", undefined);
  vi.stubGlobal("TextDecoder", undefined);
  vi.resetModules();
  const { memoryNode } = await import("../src/index.ts");
  const node = memoryNode();
  await node.send(["SET", "Zürich", "🔒"]);
  expect(await node.send(["EVAL", "return #redis.call('GET', KEYS[1])", "1", "Zürich"])).toBe(4);
  expect(await node.send(["GET", "Zürich"])).toBe("🔒");
});
