import * as coreScripts from "../../core/src/lua/scripts.generated.ts";
import * as semaphoreScripts from "../../redis-semaphore/src/lua/scripts.generated.ts";
import { memoryNode } from "../../testing/src/redis/memory-node.ts";
import * as dropInScripts from "../src/lua/scripts.generated.ts";

const SCRIPTS = [coreScripts, semaphoreScripts, dropInScripts]
  .flatMap((scripts) => Object.entries(scripts))
  .flatMap(([name, script]) => (typeof script === "object" ? { name, ...script } : []));

type Callback = (error: unknown, reply?: unknown) => void;

/**
 * A client with a server of its own inside the process, for tests on fake timers. The server knows all scripts. The
 * client takes the arguments in the forms of all three packages.
 */
export class MemoryClient {
  readonly server = memoryNode();
  /** How long a reply takes to arrive. The server runs the command at once. */
  delayMs = 0;
  /** Scripts with these names fail without running. */
  failing: RegExp | undefined;
  readonly #sent: { readonly name: string; readonly atMs: number }[] = [];

  eval(...args: unknown[]): unknown {
    return this.#send(args);
  }

  evalsha(...args: unknown[]): unknown {
    return this.#send(args);
  }

  async quit(): Promise<"OK"> {
    this.server.kill();
    return "OK";
  }

  /** When scripts with these names, such as `MUTEX_ACQUIRE`, were sent, by `performance.now()`. */
  sentAtMs(names: RegExp = /./): number[] {
    return this.#sent.filter(({ name }) => names.test(name)).map(({ atMs }) => atMs);
  }

  keys(): string[] {
    return Object.keys(this.server.dump());
  }

  get(key: string): unknown {
    return this.server.dump()[key]?.value;
  }

  remainingMs(key: string): number | null | undefined {
    return this.server.dump()[key]?.remainingMs;
  }

  /** Writes a key, as another process does. */
  set(key: string, value: string): void {
    this.server.execute(["SET", key, value]);
  }

  #send(args: unknown[]): unknown {
    if (typeof args.at(-1) !== "function") return this.#run(args);
    const callback = args.at(-1) as Callback;
    this.#run(args.slice(0, -1)).then((reply) => callback(null, reply), callback);
    return undefined;
  }

  async #run(args: unknown[]): Promise<unknown> {
    const [script, ...words] = args.flat().map(String);
    const { name, lua } = SCRIPTS.find(({ sha, lua }) => script === sha || script === lua)!;
    this.#sent.push({ name, atMs: performance.now() });
    if (this.failing?.test(name)) throw new Error(`${name} has failed`);
    const { delayMs } = this;
    const reply = await this.server.send(["EVAL", lua, ...words]);
    if (delayMs > 0) await new Promise((resolve) => setTimeout(resolve, delayMs));
    return reply;
  }
}

export const createThreeClients = (): [MemoryClient, MemoryClient, MemoryClient] => [
  new MemoryClient(),
  new MemoryClient(),
  new MemoryClient(),
];
