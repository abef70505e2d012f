import {
  describeRefusedDatabase,
  describeSelect,
  type LockRequest,
  refuseGrant,
  refuseLock,
  type UserClient,
} from "@redlatch/connection";
import { hasNoDatabases, isSelectRefused } from "@redlatch/core/internal";
import { type Driver, type DriverError, hasBoundMethods } from "./client.ts";

type Guard = Pick<UserClient, "hasLeftDatabase" | "guardLock">;

/** ioredis keeps a `db` as it was given. With NaN, as from an unset variable, it stays in database 0. */
const toDatabase = (value: unknown): number => Number(value) || 0;

/** Refuses locks while a client has selected another database than that of its options. Sends no command. */
export function guardSelect(client: Driver): Guard {
  const database = toDatabase(client.options.db);
  let announced: unknown = database;
  if (hasBoundMethods(client))
    client.on("select", (selected) => {
      announced = selected;
    });
  const hasLeftDatabase = (): boolean => {
    const current = client.condition?.select ?? announced;
    // While ioredis 5 reconnects, only `prevCondition` has the database to which it will return.
    const previous = client.prevCondition?.select ?? current;
    return toDatabase(current) !== database || toDatabase(previous) !== database;
  };
  return {
    hasLeftDatabase,
    guardLock: ({ send }) =>
      hasLeftDatabase() ? Promise.reject(refuseLock(describeSelect(database))) : send(),
  };
}

/** Refuses locks while one of our connections to a Cluster is in database 0, because its server has refused ours. */
export class RefusedDatabase {
  readonly #database: number;
  readonly #refusals = new Map<Driver, DriverError>();

  constructor(database: number) {
    this.#database = database;
  }

  /** Call it with each duplicate of the Cluster, before that connects. */
  watch(cluster: Driver): void {
    cluster.on("+node", (node) => {
      // Before 5.11.1, ioredis does not pass these errors on as "node error".
      node.on("error", (error) => {
        // If the Cluster has no databases, all its clients lock in database 0.
        if (isSelectRefused(error) && !hasNoDatabases(error)) this.#refusals.set(node, error);
      });
      node.on("end", () => this.#refusals.delete(node));
    });
  }

  async guardLock({ send }: LockRequest): Promise<unknown> {
    this.#throwIfRefused(refuseLock);
    const reply = await send();
    // A Cluster connects to a master at its first command, and the refusal comes before that command's reply.
    this.#throwIfRefused(refuseGrant);
    return reply;
  }

  #throwIfRefused(refuse: typeof refuseLock): void {
    const [cause] = this.#refusals.values();
    if (cause) throw refuse(describeRefusedDatabase(this.#database, cause), { cause });
  }
}
