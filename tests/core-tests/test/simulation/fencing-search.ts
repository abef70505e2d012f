import { memoryNode } from "@redlatch/testing";
import { parseVote, type Vote } from "../../../../packages/core/src/base/vote.ts";
import {
  buildWithProposal,
  isStoredByQuorum,
  nextTokenAbove,
} from "../../../../packages/core/src/quorum/fencing-token.ts";
import { ACQUIRE, EXTEND, RELEASE } from "../../../../packages/core/test/scripts.ts";

/** What a search runs: the core's Lua, unless a rule is switched off. */
export interface Rules {
  readonly acquire: string;
  readonly extend: string;
  /** Whether a token is stored before it is handed out. */
  readonly storesFirst: boolean;
  /** Whether one node loses all its data, once, at some time. */
  readonly forgets: boolean;
  /** Whether all nodes have a fence of somebody who was there before, which is the nodes' time. */
  readonly hasFences: boolean;
}

export const RULES: Rules = {
  acquire: ACQUIRE.lua,
  extend: EXTEND.lua,
  storesFirst: true,
  forgets: false,
  hasFences: true,
};

const NODES = 3;
const QUORUM = 2;
const TTL_MS = 1_000;
/** Nodes' clocks stand still; candidates are near to this time. */
const NOW_US = 5_000;

type Kind = "acquire" | "extend" | "release";

/** What one node knows: who holds the lock, if anybody does, and the fence. */
interface Node {
  readonly holder: number | undefined;
  readonly fence: number;
}

/** One attempt: what was executed for it on each node, and what its client makes of the answers. */
interface Client {
  readonly phase: "asking" | "storing" | "holds" | "over";
  readonly candidate: number;
  /** What the second round stores, if there is one. */
  readonly token: number | undefined;
  readonly grants: readonly (Vote | undefined)[];
  readonly stored: readonly (Vote | undefined)[];
}

interface State {
  readonly nodes: readonly Node[];
  readonly clients: readonly Client[];
  readonly hasForgotten: boolean;
  /** The token handed out last; -1 once one was no larger than that before. */
  readonly last: number;
}

type Step = readonly [name: string, after: State];

/** What a search found. */
export interface Found {
  readonly states: number;
  /** The fewest steps that lead to a token no larger than the one before. */
  readonly violation: readonly string[] | undefined;
}

/**
 * Tries all orders in which the commands of a few attempts on three nodes can be executed, in time, late or
 * never, and in which clients decide by any answers, are handed a token, give up and release. Runs the Lua.
 *
 * @param offsets - What each client proposes, relative to the nodes' time, in microseconds.
 * @param depth - How many steps at most.
 */
export function search(
  offsets: readonly number[],
  rules: Rules = RULES,
  depth: number = Infinity,
): Found {
  const executor = new Executor(rules);
  const start: State = {
    nodes: Array(NODES).fill({ holder: undefined, fence: rules.hasFences ? NOW_US : 0 }),
    clients: offsets.map((offset) => ({
      phase: "asking",
      candidate: NOW_US + offset,
      token: undefined,
      grants: Array(NODES).fill(undefined),
      stored: Array(NODES).fill(undefined),
    })),
    hasForgotten: !rules.forgets,
    last: rules.hasFences ? NOW_US : 0,
  };
  const seen = new Set([JSON.stringify(start)]);
  let layer: { state: State; path: readonly string[] }[] = [{ state: start, path: [] }];
  for (let steps = 0; layer.length > 0 && steps < depth; steps++) {
    const next: typeof layer = [];
    for (const { state, path } of layer) {
      for (const [name, after] of stepsOf(state, executor)) {
        if (after.last < 0) return { states: seen.size, violation: [...path, name] };
        const key = JSON.stringify(after);
        if (seen.has(key)) continue;
        seen.add(key);
        next.push({ state: after, path: [...path, name] });
      }
    }
    layer = next;
  }
  return { states: seen.size, violation: undefined };
}

function* stepsOf(state: State, executor: Executor): Generator<Step> {
  for (let at = 0; at < NODES; at++) {
    if (!state.hasForgotten) {
      const nodes = state.nodes.with(at, { holder: undefined, fence: 0 });
      yield [`${at} forgets`, { ...state, nodes, hasForgotten: true }];
    }
    for (const index of state.clients.keys()) yield* executionsOf(state, executor, index, at);
  }
  for (const index of state.clients.keys()) yield* decisionsOf(state, executor.rules, index);
}

/** What a node may execute next for a client, whatever that has decided by then. */
function* executionsOf(
  state: State,
  executor: Executor,
  index: number,
  at: number,
): Generator<Step> {
  const client = state.clients[index] as Client;
  const { candidate, token, grants, stored } = client;
  const run = (kind: Kind, fence: number, note: (vote: Vote) => Partial<Client>): Step => {
    const { node, vote } = executor.run(kind, index, fence, state.nodes[at] as Node);
    const nodes = state.nodes.with(at, node);
    const clients = state.clients.with(index, essentialState({ ...client, ...note(vote) }));
    return [`${kind} of ${index} on ${at}`, { ...state, nodes, clients }];
  };
  if (!grants[at]) {
    yield run("acquire", candidate, (vote) => ({ grants: grants.with(at, vote) }));
  }
  if (!stored[at] && token !== undefined) {
    yield run("extend", token, (vote) => ({ stored: stored.with(at, vote) }));
  }
  if (client.phase === "over") yield run("release", 0, () => ({}));
}

/** What a client may do next. */
function* decisionsOf(state: State, { storesFirst }: Rules, index: number): Generator<Step> {
  const client = state.clients[index] as Client;
  const { phase, candidate, token, grants, stored } = client;
  const now = (changed: Partial<Client>, last = state.last): State => ({
    ...state,
    clients: state.clients.with(index, essentialState({ ...client, ...changed })),
    last,
  });
  const handOut = (fence: number): State =>
    now({ phase: "holds" }, fence > state.last ? fence : -1);
  for (const votes of phase === "asking" ? listMajorities(grants) : []) {
    const name = `${index} decides by ${votes.length} grants`;
    const above = nextTokenAbove(votes, candidate);
    if (isStoredByQuorum(votes, NODES)) yield [name, handOut(candidate)];
    else yield [name, storesFirst ? now({ phase: "storing", token: above }) : handOut(above)];
  }
  if (phase === "storing" && grantsIn(stored).length >= QUORUM) {
    yield [`${index} is handed its token`, handOut(token as number)];
  }
  if (phase !== "over") yield [`${index} gives up`, now({ phase: "over" })];
}

/** Forgets of the answers what makes no difference any more, so that states are the same that lead to the same. */
function essentialState(client: Client): Client {
  const { phase, grants, stored } = client;
  const settle = (vote: Vote | undefined, matters: boolean): Vote | undefined =>
    vote && !(matters && vote.outcome === "granted") ? ANSWERED : vote;
  return {
    ...client,
    grants: grants.map((vote) => settle(vote, phase === "asking")),
    stored: stored.map((vote) => settle(vote, phase === "storing")),
  };
}

const ANSWERED: Vote = { node: "", outcome: "denied" };

/** All sets of grants by which a client may decide: other answers are late. */
function listMajorities(votes: readonly (Vote | undefined)[]): Vote[][] {
  const granted = grantsIn(votes);
  const withoutOne = granted.map((_, index) => granted.toSpliced(index, 1));
  return [granted, ...withoutOne].filter(({ length }) => length >= QUORUM);
}

const grantsIn = (votes: readonly (Vote | undefined)[]): Vote[] =>
  votes.filter((vote) => vote !== undefined).filter(({ outcome }) => outcome === "granted");

/** Runs scripts on nodes in any state, each case once. */
class Executor {
  readonly rules: Rules;
  readonly #known = new Map<string, { node: Node; vote: Vote }>();

  constructor(rules: Rules) {
    this.rules = rules;
  }

  run(kind: Kind, client: number, fence: number, node: Node): { node: Node; vote: Vote } {
    const key = [kind, client, fence, node.holder, node.fence].join();
    return this.#known.getOrInsertComputed(key, () => this.#execute(kind, client, fence, node));
  }

  #execute(kind: Kind, client: number, fence: number, before: Node): { node: Node; vote: Vote } {
    const memory = memoryNode({ name: "node", clock: { wallMs: () => NOW_US / 1_000 } });
    const { holder } = before;
    if (holder !== undefined) memory.execute(["SET", "lock", String(holder), "PX", "1000"]);
    if (before.fence > 0) memory.execute(["SET", "fence", String(before.fence)]);
    const value = String(client);
    const { args } = buildWithProposal(ACQUIRE, [], memory, { value, fence }, TTL_MS);
    const command = {
      acquire: ["EVAL", this.rules.acquire, "2", "lock", "fence", ...args],
      extend: ["EVAL", this.rules.extend, "2", "lock", "fence", ...args],
      release: ["EVAL", RELEASE.lua, "1", "lock", value, "0"],
    }[kind];
    const vote = parseVote("node", String(memory.execute(command)), value);
    const { lock, fence: has } = memory.dump();
    const node = { holder: lock && Number(lock.value), fence: Number(has?.value ?? 0) };
    return { node, vote };
  }
}
