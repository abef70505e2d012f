import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../network/free-port.ts";
import { rawCommand } from "../network/raw-command.ts";
import type { Reply } from "../network/resp.ts";
import { removeTemporaryDirectory, temporaryDirectory } from "../processes/watchdog.ts";
import {
  type LaunchProgram,
  PortTakenError,
  type ServerProgram,
} from "../programs/server-program.ts";
import {
  copyData,
  keepsData,
  type Persistence,
  persistenceFlags,
  removeData,
} from "./persistence.ts";

const PORT_ATTEMPTS = 5;

/** Redlatch takes no new lock on a server until this long after the first change of its clock's second. */
const LEAST_AGE_MS = 500;
/** It waits this much longer for a master of a Cluster. */
const CLUSTER_START_MS = 2_000;
/** A timer can fire a little early. */
const TIMER_ERROR_MS = 5;

export interface ServerOptions {
  /** @defaultValue "none" */
  readonly persistence?: Persistence;
  /** The password that clients need. `url` and `command()` contain it. */
  readonly password?: string;
  /** More options for the server, such as `["--maxmemory", "2mb"]`. They override the others. */
  readonly args?: readonly string[];
  /** Starts the server as a node of a Redis Cluster that has no other nodes yet. See {@link startCluster}. */
  readonly cluster?: boolean;
  /** A local server program to use instead of a container or the default one. See {@link findServerVersions}. */
  readonly program?: string;
}

/** A real Redis server on 127.0.0.1 that can hang, crash and restart. */
export class RealServer implements AsyncDisposable {
  readonly name: string;
  readonly host = "127.0.0.1" as const;
  readonly port: number;
  /** The URL for drivers, including the password. */
  readonly url: string;
  readonly #options: ServerOptions;
  readonly #launch: LaunchProgram;
  readonly #dataDirectory: string;
  #persistence: Persistence;
  #program: ServerProgram;
  /** When the program was last started, by the wall clock. */
  #startedMs = Date.now();

  private constructor(start: StartedProgram) {
    const { name, port, options, launch, dataDirectory, program } = start;
    this.name = name;
    this.port = port;
    const credentials = options.password ? `:${encodeURIComponent(options.password)}@` : "";
    this.url = `redis://${credentials}${this.host}:${port}`;
    this.#options = options;
    this.#launch = launch;
    this.#dataDirectory = dataDirectory;
    this.#persistence = options.persistence ?? "none";
    this.#program = program;
  }

  /** Starts a server on a free port. Resolves when it accepts commands. */
  static async start(
    name: string,
    options: ServerOptions,
    launch: LaunchProgram,
  ): Promise<RealServer> {
    const dataDirectory = await temporaryDirectory();
    const flags = serverFlags(options, options.persistence ?? "none");
    try {
      for (let attempt = 1; ; attempt++) {
        const port = await freePort({ clusterBus: options.cluster ?? false });
        try {
          const settings = { name, port, dataDirectory, flags, program: options.program };
          const program = await launch(settings);
          return new RealServer({ name, port, options, launch, dataDirectory, program });
        } catch (error) {
          if (!(error instanceof PortTakenError) || attempt === PORT_ATTEMPTS) throw error;
        }
      }
    } catch (error) {
      await removeTemporaryDirectory(dataDirectory);
      throw error;
    }
  }

  /** The ID of the process, which changes at restart(). Undefined if the server is a container. */
  get pid(): number | undefined {
    return this.#program.pid;
  }

  /**
   * False after kill() and stop(), and if a local process has ended by itself. Not updated if a container ends by
   * itself. A server that hangs is alive.
   */
  get alive(): boolean {
    return this.#program.alive;
  }

  /** Suspends the server (SIGSTOP, or a paused container). Connections stay open, and nothing answers. */
  async hang(): Promise<void> {
    await this.#program.hang();
  }

  /** Resumes a server that hangs. It then executes the commands that it was sent meanwhile. */
  async resume(): Promise<void> {
    await this.#program.resume();
  }

  /** Ends the server with SIGKILL, even if it hangs. Connections break, and new ones are refused. */
  async kill(): Promise<void> {
    await this.#program.kill();
  }

  /**
   * Starts the server again on the same port, and kills it first if it is alive. The data is kept if the server has
   * written it, and if the new persistence reads the same kind of file. Both append-only kinds do.
   *
   * @param options - `disk: "kept"` restores the data that `keepDisk` has copied, as after a power failure.
   *   `disk: "empty"` deletes all data.
   */
  async restart(
    options: { persistence?: Persistence; disk?: "kept" | "empty" } = {},
  ): Promise<void> {
    const persistence = options.persistence ?? this.#persistence;
    await this.kill();
    if (options.disk === "kept") await copyData(this.#keptDisk, this.#dataDirectory);
    if (options.disk === "empty" || !keepsData(this.#persistence, persistence))
      await removeData(this.#dataDirectory);
    this.#persistence = persistence;
    this.#program = await this.#launch({
      name: this.name,
      port: this.port,
      dataDirectory: this.#dataDirectory,
      flags: serverFlags(this.#options, persistence),
      program: this.#options.program,
    });
    this.#startedMs = Date.now();
  }

  /** Resolves when the server's last start no longer delays new locks. */
  async untilOldEnough(): Promise<void> {
    const firstSecondMs = 1_000 - (this.#startedMs % 1_000);
    const youngMs = firstSecondMs + LEAST_AGE_MS + (this.#options.cluster ? CLUSTER_START_MS : 0);
    // A test may have faked the date.
    const ageMs = Math.max(0, Date.now() - this.#startedMs);
    if (ageMs < youngMs) await sleep(youngMs - ageMs + TIMER_ERROR_MS);
  }

  /** Copies what the server has written so far, so that a later restart can lose everything after it. */
  async keepDisk(): Promise<void> {
    await copyData(this.#dataDirectory, this.#keptDisk);
  }

  get #keptDisk(): string {
    return join(this.#dataDirectory, "kept");
  }

  /** Removes all keys (FLUSHALL). */
  async flush(): Promise<void> {
    await this.command("FLUSHALL");
  }

  /**
   * Sends one command over a new connection.
   *
   * @throws ReplyError if the server answers with an error. Error after 10 seconds without an answer.
   */
  async command(...args: [name: string, ...args: string[]]): Promise<Reply> {
    const { host, port } = this;
    const { password } = this.#options;
    return rawCommand({ host, port, password, args });
  }

  /** Ends the server and removes its data. May be called twice. */
  async stop(): Promise<void> {
    await this.kill();
    await removeTemporaryDirectory(this.#dataDirectory);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}

interface StartedProgram {
  readonly name: string;
  readonly port: number;
  readonly options: ServerOptions;
  readonly launch: LaunchProgram;
  readonly dataDirectory: string;
  readonly program: ServerProgram;
}

const CLUSTER_FLAGS = [
  ...["--cluster-enabled", "yes", "--cluster-config-file", "nodes.conf"],
  ...["--cluster-announce-ip", "127.0.0.1"],
];

function serverFlags(options: ServerOptions, persistence: Persistence): readonly string[] {
  return [
    ...persistenceFlags(persistence),
    ...(options.password ? ["--requirepass", options.password] : []),
    ...(options.cluster ? CLUSTER_FLAGS : []),
    ...(options.args ?? []),
  ];
}
