import { expect, it } from "vitest";
import * as kinds from "../../core/src/base/error-kinds.ts";
import { refuseGrant, refuseLock } from "../src/errors.ts";
import { evictionError } from "../src/server-check/abstention.ts";

const EVICTION = { policy: "volatile-ttl", risk: 2 };

/** The names of all questions about an error whose answer is yes. */
const classify = (error: Error): string[] =>
  Object.entries(kinds)
    .filter(([name]) => !name.startsWith("mark"))
    .filter(([, ask]) => (ask as (error: Error, client: object) => unknown)(error, {}) === true)
    .map(([name]) => name);

it("the error of a server that may evict does not pretend to be Redis' OOM", () => {
  expect(evictionError(EVICTION).message).toMatch(/^the server is nearly full/);
});

it("the error of a server that may evict has all effects of Redis' OOM", () => {
  const effects = classify(new Error("OOM command not allowed when used memory > 'maxmemory'."));
  expect(effects).toContain("wasRejectedBeforeWriting");
  expect(classify(evictionError(EVICTION))).toEqual(expect.arrayContaining(effects));
});

it.each([refuseLock, refuseGrant])(
  "the refusal of a client is recognised by its mark, and not by its words: %o",
  (refuse) => {
    const error = refuse("it has left database 0");
    expect(kinds.isClientRefused(new Error(error.message))).toBe(false);
    error.message = "other words";
    expect(kinds.isClientRefused(error)).toBe(true);
  },
);
