import { expect, it } from "vitest";
import { STORIES } from "../src/stories/stories.ts";
import { count } from "../src/stories/story.ts";
import { runStory } from "./run-story.ts";

it.each(STORIES.map(({ id, steps }) => [id, steps] as const))(
  "the story %s reaches its end",
  async (id, steps) => {
    const { session, texts } = await runStory(id);
    expect(texts).toEqual(steps.map(({ text }) => text));
    expect(session.isTelling).toBe(false);
  },
);

it("a failing minority costs nothing, and a failing majority costs only time", async () => {
  for (const id of ["minority", "majority"]) {
    const { session, happenings } = await runStory(id);
    expect(count(happenings, "two-holders")).toBe(0);
    expect(session.cluster.counter.value).toBe(count(happenings, "wrote"));
  }
});

it("a late write destroys an update, and with a fencing token it does not", async () => {
  const unfenced = await runStory("late-write");
  expect(unfenced.session.cluster.counter.lostUpdates).toBe(1);
  const fenced = await runStory("fencing");
  expect(fenced.session.cluster.counter.lostUpdates).toBe(0);
  expect(count(fenced.happenings, "refused", "A")).toBe(1);
});

it("a late writer learns of its loss, and is not said to have held its write back", async () => {
  const { session, happenings } = await runStory("late-write");
  // The story ends with the write, and the call throws after its release.
  await session.cluster.clock.advance(1_000);
  expect([count(happenings, "lost-after-write", "A"), count(happenings, "lost")]).toEqual([1, 0]);
});

it("a node that forgets causes two holders, and with the restart guard it does not", async () => {
  const unguarded = await runStory("forgets");
  expect(count(unguarded.happenings, "two-holders")).toBe(1);
  const guarded = await runStory("guard");
  expect(count(guarded.happenings, "two-holders")).toBe(0);
});
