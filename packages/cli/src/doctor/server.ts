import { randomUUID } from "node:crypto";
import { isRefusal, type Reading, readServer } from "@redlatch/connection";
import type { Command, RedisNode } from "@redlatch/core";
import { systemClock } from "@redlatch/core/internal";
import { askNode } from "../connection/ask-node.ts";
import type { Connection } from "../connection/connect.ts";
import { NoAnswerError } from "../connection/in-time.ts";
import type { Link } from "../connection/link.ts";
import type { LockSettings } from "../connection/lock-settings.ts";

const TIME_LIMIT_MS = 2_000;

/** The fields of INFO by their names. */
export type Info = ReadonlyMap<string, string>;

/** What the adapters learn about a server before they grant locks. */
export interface ServerReading extends Reading {
  /** The fields of INFO that their script has read. */
  readonly fields: Info;
  /** The error with which the server refuses that script, so that locks go on unchecked. */
  readonly refusal?: Error;
}

/** A Redis server that is examined. Its `key` has a random name, so no client's lock is touched. */
export class Server {
  readonly node: RedisNode;
  readonly link: Link;
  readonly settings: LockSettings;
  /** The name of a lock that nobody else uses. */
  readonly resource: string;
  /** The key of that lock. */
  readonly key: string;
  #info: Promise<Info> | undefined;
  #reading: Promise<ServerReading> | undefined;

  constructor(node: RedisNode, link: Link, settings: LockSettings) {
    this.node = node;
    this.link = link;
    this.settings = settings;
    this.resource = `redlatch-doctor:${randomUUID()}`;
    this.key = settings.keyPrefix + this.resource;
  }

  /** Whether it is reached by Upstash's REST API. */
  get isOverHttp(): boolean {
    return this.link.address.kind === "rest";
  }

  /**
   * Sends a command.
   *
   * @throws the server's error, also if the command is forbidden, or an error if there is no answer in time.
   */
  ask(command: Command, limitMs: number = TIME_LIMIT_MS): Promise<unknown> {
    return askNode(this.node, command, this.key, limitMs);
  }

  /**
   * Reads another key than its own. Resolves with null if there is none.
   *
   * @throws as `ask` does.
   */
  read(key: string): Promise<unknown> {
    return askNode(this.node, ["GET", key], key, TIME_LIMIT_MS);
  }

  /** Whether it is one of the masters that `findShards` has found in a Cluster. */
  get isShard(): boolean {
    return this.node !== this.link.node;
  }

  /** The masters of a Cluster, or else this server. */
  async findShards(): Promise<readonly Server[]> {
    const nodes = await this.link.findShards();
    return nodes.map((node) =>
      node === this.node ? this : new Server(node, this.link, this.settings),
    );
  }

  /**
   * Whether a restart guard keeps the server from granting the locks that it has lost. A durable guard trusts the server,
   * and no guard works on a Cluster, or without the replication ID.
   */
  async isGuarded(): Promise<boolean> {
    const { restartGuard } = this.settings;
    if (!restartGuard || restartGuard.durable) return false;
    if ((await this.info()).get("cluster_enabled") === "1") return false;
    return (await this.reading()).fields.has("master_replid");
  }

  /** Reads INFO once. */
  info(): Promise<Info> {
    this.#info ??= this.ask(["INFO"]).then((text) => parseInfo(String(text)));
    return this.#info;
  }

  /**
   * Reads the server once, with the code of the adapters.
   *
   * @throws an error after which they would read it again.
   */
  reading(): Promise<ServerReading> {
    this.#reading ??= this.#read();
    return this.#reading;
  }

  async #read(): Promise<ServerReading> {
    const master = {
      address: this.isShard ? this.node.name : undefined,
      send: (command: Command) => this.ask(command),
    };
    try {
      const reading = await readServer(master, this.key, systemClock);
      return { ...reading, fields: parseInfo(reading.info ?? "") };
    } catch (error) {
      if (error instanceof NoAnswerError || !isRefusal(error, { isUnreadNode: true })) throw error;
      return { fields: new Map(), refusal: error as Error };
    }
  }
}

export const serversOf = ({ links, settings }: Connection): readonly Server[] =>
  links.map((link) => new Server(link.node, link, settings));

export function parseInfo(text: string): Info {
  const lines = text.split(/\r?\n/).filter((line) => line.includes(":"));
  return new Map(
    lines.map((line) => {
      const end = line.indexOf(":");
      return [line.slice(0, end), line.slice(end + 1)];
    }),
  );
}

/** Whether INFO says that the server deletes keys when its memory is full. */
export const mayEvict = (info: Info): boolean =>
  readField(info, "maxmemory_policy") !== "noeviction" && info.get("maxmemory") !== "0";

/** Reads a field of INFO. Throws if it is missing, as some managed services leave out fields. */
export function readField(info: Info, field: string): string {
  const value = info.get(field);
  if (value === undefined) throw new Error(`INFO does not contain ${field}`);
  return value;
}
