import { beforeEach, expect, it, type MockInstance, vi } from "vitest";
import { finish, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients } from "../../drop-in/test/memory-client.ts";
import Redlock, { type Lock } from "../src/index.ts";

useFakeTime();

let redlock: Redlock;
let warn: MockInstance;

beforeEach(() => {
  redlock = new Redlock(createThreeClients(), { retryCount: 0 });
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
});

it.each<[string, (name: string[]) => Promise<unknown>]>([
  ["acquire", (name) => redlock.acquire(name, 1_000)],
  ["using", (name) => redlock.using(name, 1_000, async () => {})],
])("%s warns once of a string in place of the array, but not of one letter", async (_, call) => {
  for (const name of [["array"], "z", "job", "mail"]) await finish(call(name as string[]));
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('locks each letter of the string "job": pass ["job"]')],
  ]);
});

it.each<[string, (name: string, routine: () => void) => Promise<Lock>]>([
  ["in place of", (name, routine) => redlock.acquire([name], 1_000, routine as object)],
  // @ts-expect-error The types refuse this mistake.
  ["after", (name, routine) => redlock.acquire([name], 1_000, {}, routine)],
])("acquire warns once of a routine %s its settings", async (_, call) => {
  const routine = vi.fn();
  for (const name of ["a", "b"]) await finish(call(name, routine));
  expect(routine).not.toHaveBeenCalled();
  expect(warn.mock.calls).toEqual([[expect.stringContaining("acquire() ignores the function")]]);
});
