import { after, atOnce, count, type Story } from "./story.ts";

export const minorityFails: Story = {
  id: "minority",
  title: "Minority fails",
  guide: { title: "Failures of nodes", path: "why/guarantees.html#failures-of-nodes" },
  conditions: {},
  steps: [
    {
      when: atOnce,
      text: "Three workers take turns. To get the lock, a worker needs the votes of three of five nodes.",
    },
    {
      when: after("wrote", 2),
      act: (cluster) => cluster.breakNode(1, "kill"),
      text: "Node 1 is killed.",
    },
    {
      when: after("wrote", 2),
      act: (cluster) => cluster.breakNode(4, "hang"),
      text: "Node 4 hangs, too. It takes messages and never answers.",
    },
    {
      when: ({ cluster, happenings }) =>
        count(happenings, "wrote") >= 4 &&
        cluster.holders.length === 1 &&
        cluster.counter.lostUpdates === 0,
      text: "Two of five nodes are gone, and the workers go on. Three votes are a majority.",
    },
  ],
};

export const majorityFails: Story = {
  id: "majority",
  title: "Majority fails",
  guide: {
    title: "When a lock is lost",
    path: "start/locking.html#when-a-lock-is-lost",
  },
  conditions: { ttlMs: 2_000, workMs: [2_900, 3_100] },
  steps: [
    {
      when: atOnce,
      text: "The work takes longer than the lock lives. So the holder extends the lock again and again.",
    },
    {
      when: ({ happenings }) =>
        count(happenings, "wrote") > 0 && happenings.at(-1)?.kind === "extended",
      act: (cluster) => {
        for (const node of [1, 2, 3]) cluster.breakNode(node, "kill");
      },
      text: "Three of five nodes are killed while a worker holds the lock.",
    },
    {
      when: after("lost"),
      text: "The holder could not extend its lock. It was told before anybody else could get the lock, and did not write.",
    },
    {
      when: after("no-quorum", 4),
      act: (cluster) => {
        for (const node of [1, 2, 3]) cluster.breakNode(node, "recover");
      },
      text: "Without a majority nobody gets the lock. Now the nodes are back.",
    },
    {
      when: ({ happenings, all }) =>
        count(happenings, "started") > 0 && count(all, "two-holders") === 0,
      text: "The workers go on. For a while nobody had the lock, and no two workers ever had it at once.",
    },
  ],
};
