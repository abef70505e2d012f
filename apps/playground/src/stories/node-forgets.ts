import { after, atOnce, count, type Step, type Story } from "./story.ts";

const CONDITIONS = { nodes: 3, workers: 2, workMs: [2_450, 2_550] } as const;

const FORGET: readonly Step[] = [
  { when: atOnce, text: "Two workers take turns. Of three nodes, two are a majority." },
  {
    when: after("wrote", 1, "A"),
    act: (cluster) => cluster.breakNode(3, "cut-off"),
    text: "Node 3 is cut off. B gets the lock with the votes of nodes 1 and 2.",
  },
  {
    when: after("extended", 1, "B"),
    act: (cluster) => {
      cluster.breakNode(3, "recover");
      cluster.breakNode(2, "forget");
    },
    text: "Node 3 is connected again. Node 2 restarts without its data, and has forgotten its vote for B.",
  },
];

export const nodeForgets: Story = {
  id: "forgets",
  title: "Node forgets",
  guide: { title: "Failures of nodes", path: "why/guarantees.html#failures-of-nodes" },
  conditions: CONDITIONS,
  steps: [
    ...FORGET,
    {
      when: after("two-holders"),
      text: "A gets the votes of nodes 2 and 3. Now two workers have the lock.",
    },
    {
      when: after("overwrote"),
      text: "Both have read the same number, so an update is lost. Let Redis persist every write, or use the restart guard.",
    },
  ],
};

export const nodeForgetsWithGuard: Story = {
  id: "guard",
  title: "… with the guard",
  guide: { title: "The restart guard", path: "operations/restarts.html#with-the-restart-guard" },
  conditions: { ...CONDITIONS, restartGuard: true },
  steps: [
    ...FORGET,
    {
      when: after("wrote", 1, "B"),
      text: "Node 2 gives no votes until all locks that it may have forgotten have expired. So B was alone.",
    },
    {
      when: ({ cluster, happenings, all }) =>
        count(happenings, "wrote", "A") > 0 &&
        count(all, "two-holders") === 0 &&
        cluster.counter.lostUpdates === 0,
      text: "A got the lock after B had given it back. There were never two holders, and nothing is lost.",
    },
  ],
};
