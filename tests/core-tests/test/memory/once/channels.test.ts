import { once } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

it("callers of once, who stand in no line, listen only to the channel of their lock", async () => {
  const deployment = new Deployment(3);
  const channels = new Set<string>();
  const open = () =>
    deployment.redlock({}, (node) => {
      const { subscribe } = deployment.subscribing(node);
      return {
        ...node,
        subscribe(channel, ...rest) {
          channels.add(channel);
          return subscribe!(channel, ...rest);
        },
      };
    });
  // Work that fails lets the tasks of a process follow each other, while other processes compete.
  const fail = () => deployment.sleep(5).then(() => Promise.reject(new Error("failed")));
  const calls = [open(), open(), open()].flatMap((redlock) =>
    Array.from({ length: 10 }, () => once(redlock, "a", { keepMs: 1_000 }, fail)),
  );

  await deployment.run(Promise.allSettled(calls));
  expect([...channels]).toEqual(["lock:once:a"]);
});
