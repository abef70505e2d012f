import { type Command, commandNamed } from "./command.ts";
import { checkKeysAreDeclared } from "./declared-keys.ts";
import { Keyspace } from "./keyspace.ts";
import { LuaTable } from "./lua/values.ts";
import { type Reply, ReplyError, wrongArity } from "./reply.ts";
import { type CachedScript, runScript } from "./script.ts";
import { sha1Hex } from "./sha1.ts";

/** The state of a Redis process, which commands read and change. */
export class Server {
  readonly keyspace: Keyspace = new Keyspace();
  /** The script cache, by SHA-1. */
  readonly scripts: Map<string, CachedScript> = new Map();
  /** Sends a message to the subscribers and returns their number. */
  readonly publish: (channel: string, message: string) => number;
  readonly #name: string;
  readonly #declaredKeysOnly: boolean;
  #names = 0;
  /** The process' ID in INFO. It changes at each start. */
  runId = "";
  /** The ID of the data's history in INFO. It changes at each start and failover. */
  replicationId = "";
  /** The wall-clock time of the running command in milliseconds, with a fraction. */
  wallMs = 0;

  constructor(
    name: string,
    publish: (channel: string, message: string) => number,
    declaredKeysOnly: boolean,
  ) {
    this.#name = name;
    this.#declaredKeysOnly = declaredKeysOnly;
    this.publish = publish;
    this.start();
  }

  /** Starts the process. */
  start(): void {
    this.runId = this.#nextId();
    this.promote();
  }

  /** Makes the replica a master. */
  promote(): void {
    this.replicationId = this.#nextId();
  }

  /** Depends on the node's name, so that a simulation can be repeated. */
  #nextId(): string {
    return sha1Hex(`${this.#name} ${++this.#names}`);
  }

  /** Executes a command. Commands do not overlap. @throws ReplyError */
  execute(command: readonly string[], wallMs: number): Reply {
    this.wallMs = wallMs;
    this.keyspace.nowMs = Math.floor(wallMs);
    const known = commandNamed(command[0]!);
    if (!known) throw unknownCommand(command);
    if (!hasArity(known, command)) throw wrongArity(known.name);
    return known.run(this, command);
  }

  /** Runs a script with the arguments of EVAL or EVALSHA. @throws ReplyError */
  runScript(script: CachedScript, keys: string[], argv: string[]): Reply {
    // A copy, because a script can change its table KEYS.
    const declared = this.#declaredKeysOnly ? [...keys] : undefined;
    return runScript(script, {
      keys: new LuaTable(keys),
      argv: new LuaTable(argv),
      line: 1,
      command: (command) => this.#executeInScript(command, declared),
    });
  }

  #executeInScript(command: readonly string[], declared: readonly string[] | undefined): Reply {
    const known = commandNamed(command[0]!);
    if (!known) throw new ReplyError("ERR Unknown Redis command called from script");
    if (!hasArity(known, command)) {
      throw new ReplyError("ERR Wrong number of args calling Redis command from script");
    }
    if (known.notInScripts) {
      throw new ReplyError("ERR This Redis command is not allowed from script");
    }
    if (declared) checkKeysAreDeclared(known, command, declared);
    return known.run(this, command);
  }
}

function hasArity({ arity }: Command, { length }: readonly string[]): boolean {
  return arity < 0 ? length >= -arity : length === arity;
}

function unknownCommand([name, ...args]: readonly string[]): ReplyError {
  let shown = "";
  for (const arg of args) {
    if (shown.length >= 128) break;
    shown += `'${arg.slice(0, 128 - shown.length)}' `;
  }
  const message = `ERR unknown command '${name!.slice(0, 128)}', with args beginning with: ${shown}`;
  return new ReplyError(message.replace(/[\r\n]/g, " "));
}
