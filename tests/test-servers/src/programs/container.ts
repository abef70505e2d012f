import type { GenericContainer } from "testcontainers";
import {
  PortTakenError,
  type ProgramSettings,
  READY_LINE,
  type ServerProgram,
} from "./server-program.ts";

const { REDLATCH_REDIS_IMAGE: IMAGE = "redis:7.4-alpine" } = process.env;
const READY_WITHIN_MS = 120_000; // The first start pulls the image.

/**
 * Starts a server in a container that uses this machine's network. Otherwise replicas could not reach their masters and
 * the tests' proxies at 127.0.0.1.
 */
export async function launchContainer(settings: ProgramSettings): Promise<ServerProgram> {
  // Imported on demand: testcontainers is large, and most contributors' machines have no engine.
  const { getContainerRuntimeClient } = await import("testcontainers");
  const log: string[] = [];
  const container = await describeContainer(settings, log);
  try {
    const started = await container.start();
    const client = await getContainerRuntimeClient();
    return new ContainerProgram(client.container.getById(started.getId()));
  } catch (error) {
    const story = `${settings.name} (${IMAGE}) did not start on port ${settings.port}:\n${log.join("")}`;
    const taken = /address already in use/i.test(story);
    throw new (taken ? PortTakenError : Error)(story, { cause: error });
  }
}

/** The output of the server is appended to `log`. */
async function describeContainer(
  { port, dataDirectory, flags }: ProgramSettings,
  log: string[],
): Promise<GenericContainer> {
  const { GenericContainer, Wait } = await import("testcontainers");
  const address = ["--bind", "127.0.0.1", "--port", String(port)];
  const container = new GenericContainer(IMAGE)
    .withNetworkMode("host")
    .withCommand(["redis-server", ...address, "--dir", "/data", ...flags])
    .withBindMounts([{ source: dataDirectory, target: "/data" }])
    .withLogConsumer((stream) => stream.on("data", (line) => log.push(String(line))))
    .withWaitStrategy(Wait.forLogMessage(READY_LINE))
    .withStartupTimeout(READY_WITHIN_MS);
  const { getuid, getgid } = process;
  // Runs as the current user, so that the data folder can be removed afterwards.
  return getuid && getgid ? container.withUser(`${getuid()}:${getgid()}`) : container;
}

/** The part of dockerode's container that is used here. */
interface EngineContainer {
  pause(): Promise<unknown>;
  unpause(): Promise<unknown>;
  remove(options: { force: boolean; v: boolean }): Promise<unknown>;
}

class ContainerProgram implements ServerProgram {
  readonly pid = undefined;
  readonly #container: EngineContainer;
  #ended = false;
  #hangs = false;

  constructor(container: EngineContainer) {
    this.#container = container;
  }

  get alive(): boolean {
    return !this.#ended;
  }

  async hang(): Promise<void> {
    if (this.#ended) throw new Error("cannot hang a server that has ended");
    if (this.#hangs) return;
    await this.#container.pause();
    this.#hangs = true;
  }

  async resume(): Promise<void> {
    if (this.#ended) throw new Error("cannot resume a server that has ended");
    // An engine refuses to resume a container that is not paused.
    if (!this.#hangs) return;
    await this.#container.unpause();
    this.#hangs = false;
  }

  async kill(): Promise<void> {
    if (this.#ended) return;
    // A forced removal sends SIGKILL, which also ends a paused container. A restart creates a new one.
    await this.#container.remove({ force: true, v: true });
    this.#ended = true;
  }
}
