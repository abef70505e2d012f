import { expect, it, onTestFinished, vi } from "vitest";
import Redlock from "../src/index.ts";

function* rows() {
  yield 1;
}

it("using warns once if its routine returns a generator, and not if the routine reads it", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const grant = async () => 1;
  const redlock = new Redlock([{ eval: grant, evalsha: grant }]);
  await redlock.using(["read"], 5_000, async () => [...rows()]);
  for (const name of ["a", "b"])
    expect([...(await redlock.using([name], 5_000, async () => rows()))]).toEqual([1]);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('"a" has run, and has returned a generator')],
  ]);
});

it("using warns if its routine returns an Observable", async () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const grant = async () => 1;
  const redlock = new Redlock([{ eval: grant, evalsha: grant }]);
  await redlock.using(["a"], 5_000, async () => ({ "@@observable"() {}, subscribe() {} }));
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('"a" has run, and has returned an Observable')],
  ]);
});
