import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../network/free-port.ts";
import { RedisConnection } from "../network/redis-connection.ts";
import type { DelayOptions, ProxyTarget } from "../network/tcp-proxy.ts";
import { LaggingReplica } from "./lagging-replica.ts";
import {
  errorAnswer,
  execute,
  type RestAnswer,
  type RestRequest,
  restRequest,
} from "./rest-protocol.ts";

type ChangeCommand = (command: readonly string[]) => readonly string[];

export interface RestServerOptions {
  /** The Bearer token that clients have to send. @defaultValue "rest-token" */
  readonly token?: string;
  /** The password of the Redis server. */
  readonly password?: string | undefined;
  /** Called with each command that Redis has answered, before the client gets the answer. */
  readonly onExecuted?: ((command: readonly string[]) => void) | undefined;
  /** Returns what Redis gets instead of a command, to imitate a service that differs from Redis. */
  readonly changeCommand?: ChangeCommand | undefined;
}

/**
 * An answer that is sent instead of executing the request: an error of Upstash, the HTML page of a gateway, or any
 * other.
 */
export type ForcedAnswer = 429 | 500 | "html" | RestAnswer;

/** Serves Redis over HTTP as Upstash does, on 127.0.0.1, and simulates faults. */
export interface RestServer extends AsyncDisposable {
  readonly host: "127.0.0.1";
  readonly port: number;
  readonly url: string;
  readonly token: string;
  /** The number of requests that have arrived, including failed ones. */
  readonly requests: number;
  /** The number of commands that were sent to Redis. */
  readonly commands: number;
  /** Delays the execution or the answer of each request by `ms` milliseconds. */
  delay(ms: number, options?: DelayOptions): void;
  /** `count` times: executes the request and cuts the connection instead of answering. */
  dropReplies(count: number): void;
  /** Answers the next `count` requests without executing them. @defaultValue all, until heal() */
  answer(answer: ForcedAnswer, count?: number): void;
  /** Executes the next request only after the one that follows it. */
  reorder(): void;
  /** Accepts requests, but neither executes nor answers any until heal(). */
  halfOpen(): void;
  /** Until heal(), a replica answers GET. It has only the later SETs, as far as the request's sync token covers them. */
  lagReplica(): void;
  /** Ends all faults and continues with the requests that were held back. */
  heal(): void;
  stop(): Promise<void>;
}

const FORCED: Readonly<Record<429 | 500 | "html", RestAnswer>> = {
  429: errorAnswer(429, "ERR max requests limit exceeded. Limit: 500000, Usage: 500000."),
  500: errorAnswer(500, "ERR internal server error"),
  html: {
    status: 502,
    body: "<html><head><title>502 Bad Gateway</title></head><body>nginx</body></html>",
    contentType: "text/html",
  },
};

/**
 * Starts a server that speaks Upstash's REST protocol in front of a real Redis server: `POST /`,
 * `/pipeline` and `/multi-exec`, Bearer tokens, `Upstash-Encoding: base64`, sync tokens and error bodies.
 */
export async function restServer(
  { host, port }: ProxyTarget,
  {
    token = "rest-token",
    password,
    onExecuted = () => {},
    changeCommand = (command) => command,
  }: RestServerOptions = {},
): Promise<RestServer> {
  const redis = new RedisConnection({ host, port, password });
  const server = new FaultyRestServer(redis, token, onExecuted, changeCommand);
  await server.listen();
  return server;
}

class FaultyRestServer implements RestServer {
  readonly host = "127.0.0.1" as const;
  readonly token: string;
  requests = 0;
  commands = 0;
  readonly #redis: RedisConnection;
  readonly #onExecuted: (command: readonly string[]) => void;
  readonly #changeCommand: ChangeCommand;
  readonly #listener: Server;
  #port = 0;
  #requestDelayMs = 0;
  #replyDelayMs = 0;
  #repliesToDrop = 0;
  #forced: { readonly answer: RestAnswer; left: number } | undefined;
  #halfOpen: Gate | undefined;
  #replica: LaggingReplica | undefined;
  /** Set by reorder(). The first request then waits at the gate, and the second one opens it. */
  #overtaking: { readonly gate: Gate; taken: boolean } | undefined;

  constructor(
    redis: RedisConnection,
    token: string,
    onExecuted: (command: readonly string[]) => void,
    changeCommand: ChangeCommand,
  ) {
    this.#redis = redis;
    this.token = token;
    this.#onExecuted = onExecuted;
    this.#changeCommand = changeCommand;
    this.#listener = createServer((request, response) => {
      this.#serve(request, response).catch(() => response.destroy());
    });
    // Only clients close idle connections. If the server closed one while a client used it again, the request would be
    // lost.
    this.#listener.keepAliveTimeout = 0;
  }

  get port(): number {
    return this.#port;
  }

  get url(): string {
    return `http://${this.host}:${this.#port}`;
  }

  async listen(): Promise<void> {
    this.#port = await freePort();
    // A conformance case opens 1,000 connections at once. Those beyond the backlog would be retried only after seconds.
    this.#listener.listen({ port: this.#port, host: this.host, backlog: 2_048 });
    await once(this.#listener, "listening");
  }

  delay(ms: number, { of = "replies" }: DelayOptions = {}): void {
    if (of === "requests") this.#requestDelayMs = ms;
    else this.#replyDelayMs = ms;
  }

  dropReplies(count: number): void {
    this.#repliesToDrop = count;
  }

  answer(answer: ForcedAnswer, count: number = Infinity): void {
    this.#forced = { answer: typeof answer === "object" ? answer : FORCED[answer], left: count };
  }

  reorder(): void {
    this.#overtaking ??= { gate: new Gate(), taken: false };
  }

  halfOpen(): void {
    this.#halfOpen ??= new Gate();
  }

  lagReplica(): void {
    this.#replica ??= new LaggingReplica();
  }

  heal(): void {
    this.#replica = undefined;
    this.#requestDelayMs = 0;
    this.#replyDelayMs = 0;
    this.#repliesToDrop = 0;
    this.#forced = undefined;
    this.#overtaking?.gate.open();
    this.#overtaking = undefined;
    this.#halfOpen?.open();
    this.#halfOpen = undefined;
  }

  async stop(): Promise<void> {
    this.heal();
    const closed = this.#listener.listening && once(this.#listener, "close");
    this.#listener.close();
    this.#listener.closeAllConnections();
    this.#redis.close();
    await closed;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    this.requests++;
    const number = this.requests;
    const body = await text(request);
    await this.#halfOpen?.opened;
    const answer = this.#forcedAnswer() ?? (await this.#answerTo(request, body));
    if (this.#dropsReply()) {
      request.socket.resetAndDestroy();
      return;
    }
    if (this.#replyDelayMs) await sleep(this.#replyDelayMs, undefined, { ref: false });
    await this.#halfOpen?.opened;
    response.writeHead(answer.status, {
      "content-type": answer.contentType ?? "application/json",
      "upstash-sync-token": answer.syncToken ?? `sync-${number}`,
    });
    response.end(answer.body);
  }

  async #answerTo({ headers, method, url = "" }: IncomingMessage, body: string) {
    if (headers.authorization !== `Bearer ${this.token}`) {
      return errorAnswer(401, "WRONGPASS invalid or missing auth token");
    }
    if (method !== "POST") return errorAnswer(405, `ERR ${method} is not served here`);
    const request = restRequest(url, body, headers["upstash-encoding"] === "base64");
    if ("status" in request) return request;
    if (this.#requestDelayMs) await sleep(this.#requestDelayMs, undefined, { ref: false });
    return this.#inTurn(async () => {
      this.commands += request.commands.length;
      try {
        const changed = { ...request, commands: request.commands.map(this.#changeCommand) };
        const answer = await this.#execute(changed, String(headers["upstash-sync-token"]));
        for (const command of request.commands) this.#onExecuted(command);
        return answer;
      } catch (error) {
        return errorAnswer(500, `ERR ${(error as Error).message}`);
      }
    });
  }

  async #execute(request: RestRequest, syncToken: string): Promise<RestAnswer> {
    const replica = this.#replica;
    if (!replica) return execute(this.#redis, request);
    const send: RedisConnection["send"] = async (commands) =>
      replica.serve(commands, await this.#redis.send(commands), syncToken);
    const answer = await execute({ send }, request);
    return { ...answer, syncToken: replica.createSyncToken() };
  }

  async #inTurn(run: () => Promise<RestAnswer>): Promise<RestAnswer> {
    const overtaking = this.#overtaking;
    if (!overtaking) return run();
    if (!overtaking.taken) {
      overtaking.taken = true;
      await overtaking.gate.opened;
      return run();
    }
    this.#overtaking = undefined;
    const answer = await run();
    overtaking.gate.open();
    return answer;
  }

  #forcedAnswer(): RestAnswer | undefined {
    if (!this.#forced || this.#forced.left <= 0) return undefined;
    this.#forced.left -= 1;
    return this.#forced.answer;
  }

  #dropsReply(): boolean {
    if (this.#repliesToDrop === 0) return false;
    this.#repliesToDrop -= 1;
    return true;
  }
}

class Gate {
  open!: () => void;
  readonly opened: Promise<void> = new Promise<void>((resolve) => {
    this.open = resolve;
  });
}
