import { describe, expect, it } from "vitest";
import { parseAddress } from "../src/address/address.ts";
import { Cluster } from "../src/cluster/cluster.ts";
import type { Message } from "../src/cluster/connection.ts";
import { DEFAULT_CONDITIONS } from "../src/cluster/settings.ts";
import { Session } from "../src/playback/session.ts";
import { STORIES } from "../src/stories/stories.ts";

const open = (id: string) => new Session(parseAddress(`#story=${id}`));

/** Plays a story from timer to timer, so that `look` sees every state that the page can show. */
async function playSlowly(session: Session, look: () => void = () => {}): Promise<void> {
  const { clock } = session.cluster;
  await clock.settle();
  while (session.isTelling && clock.now < 30_000) {
    await session.player.advanceTo(Math.max(clock.nextTimerAtMs!, clock.now + 0.001));
    look();
  }
  expect(session.isTelling).toBe(false);
}

/** Lists the ticks on the workers' cards, each with the holder that its node shows. */
const listTicks = ({ nodes, ballots }: Cluster) =>
  nodes.flatMap((node) =>
    [...ballots]
      .filter(([, ballot]) => ballot.answerOf(node.name) === "granted")
      .map(([worker]) => ({ worker, node: node.name, holder: node.readLock()?.holder })),
  );

describe.each(STORIES.map(({ id }) => id))("the story %s", (id) => {
  it("no node shows a grant to one worker while it holds the key of another", async () => {
    const session = open(id);
    const { cluster } = session;
    const ticks: ReturnType<typeof listTicks> = [];
    await playSlowly(session, () => ticks.push(...listTicks(cluster)));
    expect(ticks.length).toBeGreaterThan(0);
    expect(ticks.filter(({ worker, holder }) => holder !== worker)).toEqual([]);
  });

  it("a green message leaves a node only if the node holds the key of its worker", async () => {
    const session = open(id);
    const { messages, nodes } = session.cluster;
    const sent = new Map<Message, string | undefined>();
    await playSlowly(session, () => {
      for (const message of messages) {
        if (message.answer !== "granted" || sent.has(message)) continue;
        sent.set(message, nodes.find(({ name }) => name === message.node)!.readLock()?.holder);
      }
    });
    expect(sent.size).toBeGreaterThan(0);
    expect([...sent].filter(([{ worker }, holder]) => holder !== worker)).toEqual([]);
  });

  it("the votes that are shown are those that the core counts", async () => {
    const session = open(id);
    const { workers, ballots } = session.cluster;
    const counted: string[] = [];
    const shown: string[] = [];
    for (const { name, redlock } of workers) {
      redlock.on("attempt", ({ votes }) => {
        for (const { node, outcome } of votes) {
          const answer = ballots.get(name)!.answerOf(node);
          // The core counts a node as failed, without asking it, while the node still owes an answer.
          if (answer === undefined && outcome === "failed") continue;
          counted.push(`${name}, ${node}: ${outcome}`);
          shown.push(`${name}, ${node}: ${answer}`);
        }
      });
    }
    await playSlowly(session);
    expect(counted.length).toBeGreaterThan(0);
    expect(shown).toEqual(counted);
  });
});

it("a worker that asks for a held lock gets five refusals, also from the nodes that answer last", async () => {
  const { cluster, player } = open("minority");
  await player.advanceTo(430);
  const { nodes, ballots } = cluster;
  expect(nodes.map((node) => node.readLock()?.holder)).toEqual(Array(5).fill("A"));
  expect(nodes.map(({ name }) => ballots.get("B")!.answerOf(name))).toEqual(
    Array(5).fill("denied"),
  );
});

it("a hung node that grants the lock and then runs the release behind it is not shown as refusing", async () => {
  // Without a competitor, whose commands could reach the hung node first.
  const cluster = new Cluster({ ...DEFAULT_CONDITIONS, workers: 1 });
  await cluster.clock.advanceTo(6_000);
  const { redlock } = cluster.workers[0]!;
  const events: string[] = [];
  redlock.on("acquired", () => events.push("acquired"));
  redlock.on("released", () => {
    cluster.breakNode(5, "hang");
    events.push("released");
  });
  while (!events.join().endsWith("released,acquired,released") && cluster.clock.now < 30_000)
    await cluster.clock.advance(5);
  const ballot = cluster.ballots.get("A")!;
  expect(ballot.answerOf("Node 5")).toBe("asked");
  cluster.breakNode(5, "recover");
  await cluster.clock.advance(20);
  expect(ballot.answerOf("Node 5")).toBe("gone");
});

it("a node that gives the holder its key after the attempt gets a tick, too", async () => {
  const session = open("forgets");
  const { nodes, ballots, workers } = session.cluster;
  const first = nodes[0]!;
  let hasWonWithoutFirst = false;
  workers[0]!.redlock.on("attempt", ({ verdict }) => {
    hasWonWithoutFirst = verdict === "won" && first.readLock()?.holder === "B";
  });
  const shown = new Set<string | undefined>();
  await playSlowly(session, () => {
    if (hasWonWithoutFirst && first.readLock()?.holder === "A")
      shown.add(ballots.get("A")!.answerOf(first.name));
  });
  expect([...shown]).toEqual(["granted"]);
});
