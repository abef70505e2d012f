import { PassThrough, Readable, Writable } from "node:stream";
import { text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { expect, it, vi } from "vitest";
import { runBlock } from "./run-block.ts";

const { download } = await runBlock<{
  download(redlock: Redlock, open: () => Readable, response: Writable): Promise<void>;
}>("docs/guides/recipes.md", "download.ts");

it("the download holds its lock until the stream ends", async () => {
  const redlock = new Redlock([memoryNode()]);
  const [source, response] = [new PassThrough(), new PassThrough()];
  const downloading = download(redlock, () => source, response);
  source.write("all ");
  await expect.poll(() => response.readableLength).toBeGreaterThan(0);
  await setImmediate();
  expect((await redlock.inspect("archive")).verdict).toBe("held");
  source.end("bytes");
  expect(await text(response)).toBe("all bytes");
  await downloading;
  expect((await redlock.inspect("archive")).verdict).toBe("free");
});

it("the download frees its lock after a minute if its client stops reading", async () => {
  const clock = virtualClock();
  const redlock = new Redlock([memoryNode({ clock })], { clock });
  const open = () => Readable.from(["first", "second"]);
  const stalled = new Writable({ highWaterMark: 1, write() {} });
  const failure = download(redlock, open, stalled).catch((error) => error);
  await clock.advance(61_000);
  expect(await failure).toMatchObject({ code: "HOLD_LIMIT" });
  expect((await clock.runUntil(redlock.inspect("archive"))).verdict).toBe("free");
});

// `pipeline` throws for a closed response, and leaves its source open.
it("the download opens no file for a client that has left while it waited for the lock", async () => {
  const redlock = new Redlock([memoryNode()]);
  const earlier = await redlock.acquire("archive");
  const open = vi.fn(() => Readable.from(["bytes"]));
  const response = new PassThrough();
  const downloading = download(redlock, open, response);
  response.destroy();
  await Promise.all([earlier.release(), downloading]);
  expect(open).not.toHaveBeenCalled();
  expect((await redlock.inspect("archive")).verdict).toBe("free");
});
