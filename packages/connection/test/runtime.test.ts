import { expect, it, vi } from "vitest";
import { after, attach, perProcess, perRequest, warnOnce } from "../src/index.ts";

/** Loads the package a second time, as after a hot reload. */
function importCopy() {
  vi.resetModules();
  return import("../src/index.ts");
}

it("an attached value is created once for each owner and name", () => {
  let count = 0;
  const create = () => ++count;
  const [one, two] = [{}, {}];
  const values = [
    attach(one, "a", create),
    attach(one, "a", create),
    attach(one, "b", create),
    attach(two, "a", create),
  ];
  expect(values).toEqual([1, 1, 2, 3]);
});

it("an attached value is not copied with the properties of its owner", () => {
  const owner = {};
  attach(owner, "a", () => "original");
  expect(attach({ ...owner }, "a", () => "new")).toBe("new");
});

it("copies of the package share attached values, and those of the process", async () => {
  const owner = {};
  attach(owner, "a", () => "original");
  perProcess("test", () => "original");
  const copy = await importCopy();
  expect(copy.attach(owner, "a", () => "new")).toBe("original");
  expect(copy.perProcess("test", () => "new")).toBe("original");
});

it("each warning is printed once, even by two copies of the package", async () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  warnOnce("one");
  warnOnce("one");
  (await importCopy()).warnOnce("one");
  warnOnce("two");
  expect(warn.mock.calls).toEqual([["[redlatch] one"], ["[redlatch] two"]]);
});

it("outside workerd, a value for each request is created once, on first use", () => {
  const create = vi.fn(() => ({}));
  const read = perRequest(create);
  expect(create).not.toHaveBeenCalled();
  expect(read()).toBe(read());
});

it("a timer does not keep the process alive", () => {
  using setTimer = vi.spyOn(globalThis, "setTimeout");
  const cancel = after(100, () => {});
  const keepsAlive = setTimer.mock.results[0]?.value.hasRef();
  cancel();
  expect(keepsAlive).toBe(false);
});
