import type { Acquisition } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { connect, peek, requests, sendCommand, settle } from "./fake-fetch.ts";

const withToken = (syncToken: string) => ({ headers: { "upstash-sync-token": syncToken } });

/** Starts work after the reply 1. */
const createAcquisition = (leftMs = 1_000): Acquisition => ({
  startsWork: (reply) => reply === 1,
  leftMs: () => leftMs,
});

/** Sends commands in one request. The application gets a token before each of them is answered with 1. */
async function overtakeGrant(...acquisitions: (Acquisition | undefined)[]) {
  const { redis, node } = connect();
  const replies = Promise.all(acquisitions.map((each) => sendCommand(node, "a", each)));
  await settle();
  redis.readYourWritesSyncToken = "of the application";
  const answers = acquisitions.map(() => ({ result: 1 }));
  await requests[0]!.respond(answers.length > 1 ? answers : answers[0], withToken("of the grant"));
  return { redis, node, replies };
}

it("a newer token is requested with a script, because a replica could answer any other command", async () => {
  await overtakeGrant(createAcquisition());
  expect(JSON.parse(String(requests[1]?.init.body))).toEqual(["EVAL", "return 1", "0"]);
});

it("a grant goes on as soon as the newer token has come, and leaves no timer behind", async () => {
  const { redis, replies } = await overtakeGrant(createAcquisition());
  await requests[1]!.respond({ result: 1 }, withToken("newer"));
  expect(await peek(replies)).toEqual([1]);
  expect(redis.readYourWritesSyncToken).toBe("newer");
  expect(vi.getTimerCount()).toBe(0);
});

it("the replies of a request wait for a newer token for half of the time that the most urgent grant has left", async () => {
  const acquisitions = [undefined, createAcquisition(3_000), createAcquisition(1_000)];
  const { redis, replies } = await overtakeGrant(...acquisitions);
  await vi.advanceTimersByTimeAsync(499);
  expect(await peek(replies)).toBe("pending");
  await vi.advanceTimersByTimeAsync(1);
  expect(await peek(replies)).toEqual([1, 1, 1]);
  expect(redis.readYourWritesSyncToken).toBe("of the grant");
});

it("a grant whose time is over sets no negative timer, of which Node would warn", async () => {
  const setTimer = vi.spyOn(globalThis, "setTimeout");
  await overtakeGrant(createAcquisition(-10));
  expect(setTimer.mock.calls.map(([, delayMs]) => delayMs)).toEqual([0]);
  setTimer.mockRestore();
});

it("the request for a newer token has five seconds of its own, as an abort closes its connection", async () => {
  const timeout = vi.spyOn(AbortSignal, "timeout");
  await overtakeGrant(createAcquisition());
  expect(timeout.mock.calls).toEqual([[5_000]]);
  expect(requests[1]?.init.signal).toBe(timeout.mock.results[0]?.value);
});

it("the client keeps its token if the attempt ends while a newer one is requested", async () => {
  const acquisition = createAcquisition();
  const { redis } = await overtakeGrant(acquisition);
  acquisition.startsWork = () => false;
  await requests[1]!.fail(new TypeError("fetch failed"));
  expect(redis.readYourWritesSyncToken).toBe("of the application");
});

it("a token that the client receives while it has borrowed the adapter's is not taken back", async () => {
  const { redis, replies } = await overtakeGrant(createAcquisition());
  redis.readYourWritesSyncToken = "of a second command";
  const borrowed = replies.then(() => {
    const syncToken = redis.readYourWritesSyncToken;
    redis.readYourWritesSyncToken = "of the holder";
    return syncToken;
  });
  await requests[1]!.respond({ result: 1 }, withToken("newer"));
  expect(await borrowed).toBe("newer");
  expect(redis.readYourWritesSyncToken).toBe("of the holder");
});

it("each command of a request is judged by its own reply when the adapter looks for a grant", async () => {
  const { redis, node } = connect();
  sendCommand(node, "an extension");
  sendCommand(node, "a denied attempt", createAcquisition());
  sendCommand(node, "a failed attempt", { ...createAcquisition(), startsWork: () => true });
  await settle();
  redis.readYourWritesSyncToken = "of the application";
  await requests[0]!.respond([{ result: 1 }, { result: 0 }, { error: "OOM" }], withToken("older"));
  expect(requests).toHaveLength(1);
  expect(redis.readYourWritesSyncToken).toBe("of the application");
});

it("a grant that a write has overtaken needs a newer token, although another response has replaced the write's", async () => {
  const { redis, node } = connect();
  sendCommand(node, "a", createAcquisition());
  await settle();
  const second = sendCommand(node, "b", createAcquisition());
  await settle();
  redis.readYourWritesSyncToken = "of the application";
  await requests[0]!.respond({ result: 1 }, withToken("of the first grant"));
  await requests[2]!.fail(new TypeError("fetch failed"));
  await requests[1]!.respond({ result: 1 }, withToken("of the second grant"));
  expect(await peek(second)).toBe("pending");
  expect(requests).toHaveLength(4);
});
