import type { Command } from "@redlatch/core";
import { isNotSent, wasRejectedBeforeWriting } from "@redlatch/core/internal";
import { afterEach, expect, it, vi } from "vitest";
import { readOutcomes } from "../src/response.ts";

afterEach(() => void vi.restoreAllMocks());

const lockToken = (index: number): string => `q7Zk-Xw3_Jv9-Hp2L-${1_000 + index}`;

/** Reads a response with these answers, and counts how often the commands of its request are read. */
function readPipeline(answers: readonly object[]) {
  let reads = 0;
  const commands = answers.map((_, index) => {
    const command: Command = ["EVALSHA", "1f", "1", `lock:${index}`, lockToken(index)];
    return new Proxy(command, {
      get(target, key) {
        reads++;
        return Reflect.get(target, key);
      },
    });
  });
  const body = JSON.stringify(answers);
  const outcomes = readOutcomes({
    commands,
    accessToken: "access",
    response: new Response(),
    body,
  });
  return {
    errors: outcomes.flatMap((outcome) => ("error" in outcome ? outcome.error : [])),
    reads,
  };
}

it("a pipeline is searched for secrets only once, even if all its errors differ", () => {
  const countReads = (errors: number) => {
    const answers = Array.from({ length: 100 }, (_, index) =>
      index < errors ? { error: `NOPERM lock:${index}` } : { result: 1 },
    );
    return readPipeline(answers).reads;
  };
  expect(countReads(0)).toBe(0);
  expect(countReads(100)).toBe(countReads(1));
});

it("ten times as many equal errors in a pipeline need about ten times as many replacements", () => {
  const replaceAll = vi.spyOn(String.prototype, "replaceAll");
  const countReplacements = (length: number) => {
    replaceAll.mockClear();
    readPipeline(Array.from({ length }, () => ({ error: "NOSCRIPT No matching script" })));
    return replaceAll.mock.calls.length;
  };
  expect(countReplacements(100) / countReplacements(10)).toBeLessThan(20);
});

it("each error of a pipeline hides the secrets of all commands, also of those that succeed", () => {
  const secrets = `access ${lockToken(0)} ${lockToken(3)}`;
  const failures = ["a", "a", "b"].map((name) => ({ error: `${name} ${secrets}` }));
  const { errors } = readPipeline([...failures, { result: 1 }]);
  expect(errors.map(({ message }) => message)).toEqual([
    "a *** *** ***",
    "a *** *** ***",
    "b *** *** ***",
  ]);
});

/** Reads a response that has one error for a pipeline of two commands, and returns what that throws. */
function readSharedError(error: string): unknown {
  const commands: Command[] = [["PING"], ["PING"]];
  const response = new Response(null, { status: 400 });
  try {
    return readOutcomes({
      commands,
      accessToken: "access",
      response,
      body: `{"error":"${error}"}`,
    });
  } catch (thrown) {
    return thrown;
  }
}

it("one error for a whole pipeline does not pass for the rejection of each command", () => {
  const error = readSharedError("OOM command not allowed");
  expect(error).toMatchObject({ message: expect.stringContaining("OOM command not allowed") });
  expect(wasRejectedBeforeWriting(error)).toBe(false);
});

it("a pipeline that Upstash rejects as a whole counts as not sent", () => {
  const message = "NOAUTH Authentication required";
  expect(readSharedError(message)).toMatchObject({ message, code: "NOT_SENT" });
});

it("equal errors of a pipeline each say whether their own command may have run", () => {
  const error = "ERR max requests limit exceeded";
  const { errors } = readPipeline([{ error }, { error, result: 1 }]);
  expect(errors.map(isNotSent)).toEqual([true, false]);
});
