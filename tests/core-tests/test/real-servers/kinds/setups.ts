import { behindTwemproxy, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import {
  editText,
  requireProgram,
  type ServerOptions,
  startCluster,
  startServers,
  startTwemproxy,
} from "@redlatch/test-servers";
import { Cluster, Redis } from "ioredis";
import { createCluster } from "redis";
import type { Connection } from "../harness/harness.ts";
import { upstash } from "../harness/upstash.ts";

export type Kind = keyof typeof RELEASED_ACL;

type Client = Pick<Connection, "node" | "close">;

export interface Deployment {
  /** Opens the connections of one process. */
  connect(kind: Kind, name: string): Promise<Client[]>;
  stop(): Promise<unknown>;
}

interface Setup {
  start(): Promise<Deployment>;
  /** What the names of locks begin with. */
  readonly names?: readonly string[];
  readonly options?: RedlockOptions;
  /** The kinds that cannot work, and what their error says. */
  readonly refuses?: readonly [kinds: readonly Kind[], cause: RegExp];
  /** Whether waiters have no line, and so no order. */
  hasNoLine?(kind: Kind, name: string): boolean;
  /** Whether one command cannot reach several permits. */
  refusesWeights?(kind: Kind, name: string): boolean;
}

const LOCKS = "+evalsha +eval +get +set +del +pttl +pexpire +select ~lock:*";
const READ_WRITE = `${LOCKS} +time +zadd +zrem +zscore +zrange +zremrangebyscore ~readers-1bd48:* ~waiting-a5bc8:*`;

/** The least that the documentation of the released versions asks for. */
const RELEASED_ACL = {
  mutex: LOCKS,
  "fenced mutex": `${LOCKS} +time ~fence-4b6a:*`,
  permit: `${LOCKS} +time`,
  "fenced permit": `${LOCKS} +time ~fence-4b6a:*`,
  reader: READ_WRITE,
  writer: READ_WRITE,
  election: `${LOCKS} +time ~fence-4b6a:* ~term-0lqh:*`,
  "counter election":
    "+evalsha +eval +time +pttl +pexpire +del +hget +hset +hincrby +select ~counter-election:*",
};

const NEED_MORE_THAN_LOCKS: Kind[] = [
  "fenced mutex",
  "fenced permit",
  "reader",
  "election",
  "counter election",
];

const BRACES = ["", "{tag}", "}", "{", "{}", "a}b{"];
const QUIET = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;

const toClient = (client: Redis | Cluster): Client => ({
  node: ioredisNode(client),
  close: () => client.disconnect(),
});

async function servers(count: number, options?: ServerOptions): Promise<Deployment> {
  const pool = await startServers(count, options);
  return { ...pool, connect: async () => pool.servers.map(({ url }) => toClient(new Redis(url))) };
}

async function withAcl(
  rules: (kind: Kind, name: string) => string,
  options?: ServerOptions,
): Promise<Deployment> {
  const pool = await startServers(1, options);
  const server = pool.servers[0]!;
  return {
    ...pool,
    async connect(kind, name) {
      await server.command(
        "ACL",
        "SETUSER",
        name,
        "on",
        ">secret",
        ...rules(kind, name).split(" "),
      );
      return [
        toClient(
          new Redis(server.port, server.host, { ...QUIET, username: name, password: "secret" }),
        ),
      ];
    },
  };
}

function exactKeys(kind: Kind, name: string): string {
  const rules = RELEASED_ACL[kind];
  if (kind === "counter election") {
    return editText(rules, ["~counter-election:*", `~counter-election:${name}`]);
  }
  return editText(rules, ["~lock:*", `~lock:${name} ~lock:{${name}}#0 ~lock:{${name}}#1`]);
}

async function cluster(connect: (url: string) => Promise<Client>): Promise<Deployment> {
  const pool = await startCluster();
  return { ...pool, connect: async () => [await connect(pool.servers[0]!.url)] };
}

const isPermit = (kind: Kind) => kind.endsWith("permit");

/** Permits have no common hash tag if their name spoils it. */
const hasSpreadPermits = (kind: Kind, name: string) => isPermit(kind) && name.startsWith("}");

export const SETUPS: Record<string, Setup> = {
  "one server": { start: () => servers(1), names: BRACES },
  "three servers": { start: () => servers(3) },
  "Redis 6": { start: () => servers(1, { program: requireProgram("redis-6") }) },
  "Redis 8": { start: () => servers(1, { program: requireProgram("redis-8") }) },
  Valkey: { start: () => servers(1, { program: requireProgram("valkey") }) },
  "restart guard": { start: () => servers(3), options: { restartGuard: { maxTtlMs: 120_000 } } },
  "Cluster over node-redis": {
    start: () =>
      cluster(async (url) => {
        const client = createCluster({ rootNodes: [{ url }] });
        await client.connect();
        return { node: nodeRedisNode(client), close: () => client.destroy() };
      }),
    names: BRACES,
    hasNoLine: hasSpreadPermits,
    refusesWeights: hasSpreadPermits,
  },
  "Cluster with the keyPrefix of ioredis": {
    start: () =>
      cluster(async (url) =>
        toClient(new Cluster([url], { keyPrefix: "app:", slotsRefreshTimeout: 20_000 })),
      ),
    names: BRACES,
    hasNoLine: hasSpreadPermits,
    refusesWeights: hasSpreadPermits,
  },
  "twemproxy over three servers": {
    async start() {
      const pool = await startServers(3);
      const proxy = await startTwemproxy(pool.servers);
      return {
        async connect() {
          const { node, close } = toClient(new Redis(proxy.url, QUIET));
          return [{ node: behindTwemproxy(node), close }];
        },
        stop: () => proxy.stop().finally(pool.stop),
      };
    },
    names: ["", "{tag}", "}"],
    hasNoLine: isPermit,
    refusesWeights: isPermit,
  },
  "three databases over Upstash's protocol": {
    async start() {
      const { startNodes, connect } = upstash(0);
      const pool = await startNodes(3);
      return {
        ...pool,
        connect: () => Promise.all(pool.servers.map(({ url, name }) => connect(url, name))),
      };
    },
  },
  "the smallest ACL of each kind": { start: () => withAcl((kind) => RELEASED_ACL[kind]) },
  "an ACL with exact keys": { start: () => withAcl(exactKeys), hasNoLine: () => true },
  "an ACL with exact keys on Redis 6": {
    start: () => withAcl(exactKeys, { program: requireProgram("redis-6") }),
    hasNoLine: () => true,
  },
  "the ACL of plain locks": {
    start: () => withAcl(() => LOCKS),
    refuses: [NEED_MORE_THAN_LOCKS, /NOPERM/],
  },
  "no TIME in scripts": {
    start: () => servers(1, { args: ["--rename-command", "TIME", "HIDDEN"] }),
    refuses: [NEED_MORE_THAN_LOCKS, /TIME/],
  },
};
