import type { Command, RedisNode, SendOptions } from "@redlatch/core/internal";
import { expect, it } from "vitest";
import { MUTEX_ACQUIRE, MUTEX_REFRESH, MUTEX_REMOVE } from "../src/lua/scripts.generated.ts";
import { OrderedNode } from "../src/ordered-node.ts";

const SCRIPTS = { attempt: MUTEX_ACQUIRE, refresh: MUTEX_REFRESH, removal: MUTEX_REMOVE };
const OPTIONS: SendOptions = { key: "a", signal: new AbortController().signal };

/** Returns a node whose server answers removals only when the test says so. */
function createNode() {
  const written: string[] = [];
  let answerRemoval = (): void => {};
  const server: RedisNode = {
    name: "server",
    async send([, , kind]: Command) {
      written.push(kind!);
      if (kind !== "removal") return 1;
      await new Promise<void>((resolve) => {
        answerRemoval = resolve;
      });
      return 1;
    },
  };
  const node = new OrderedNode(server, 60_000);
  const send = (kind: keyof typeof SCRIPTS) =>
    node.send(["EVAL", SCRIPTS[kind].lua, kind], OPTIONS);
  return { written, send, answerRemoval: () => answerRemoval() };
}

it("a refresh that directly follows an attempt is written after it", async () => {
  const { written, send } = createNode();
  await Promise.all([send("attempt"), send("refresh")]);
  expect(written).toEqual(["attempt", "refresh"]);
});

it("commands that wait for a removal are written in their order", async () => {
  const { written, send, answerRemoval } = createNode();
  const kinds = ["removal", "attempt", "refresh", "attempt", "refresh"] as const;
  const answers = kinds.map(send);
  await new Promise(setImmediate);
  expect(written).toEqual(["removal"]);
  answerRemoval();
  await Promise.all(answers);
  expect(written).toEqual(kinds);
});

it("a refresh follows a waiting attempt, however soon after the removal's answer it is sent", async () => {
  for (let microtasks = 0; microtasks < 30; microtasks++) {
    const { written, send, answerRemoval } = createNode();
    const answers = [send("removal"), send("attempt")];
    answerRemoval();
    for (let passed = 0; passed < microtasks; passed++) await null;
    await Promise.all([...answers, send("refresh")]);
    expect(written, `after ${microtasks} microtasks`).toEqual(["removal", "attempt", "refresh"]);
  }
});
