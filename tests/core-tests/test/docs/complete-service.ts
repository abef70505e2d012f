import { randomUUID } from "node:crypto";
import { Agent, request } from "node:http";
import { text } from "node:stream/consumers";
import { editText, freePort, pollUntil, spawnScript, type TextEdit } from "@redlatch/test-servers";
import { onTestFinished } from "vitest";
import { buildProgram, codeIn } from "./run-block.ts";

const GUIDE = "docs/start/locking.md";

export const FRAMEWORKS = ["Express", "Fastify"] as const;
type Framework = (typeof FRAMEWORKS)[number];

/** Makes the changes that the guide prints for Fastify. A blank line separates them. */
export function toFastify(code: string): string {
  const edits = codeIn(GUIDE, "diff")
    .split("\n\n")
    .map((change): TextEdit => {
      const removed = change.match(/(?<=^-).*/gm)!.join("\n");
      const added = change.match(/(?<=^\+).*/gm)!.join("\n");
      return [`\n${removed}\n`, () => `\n${added}\n`];
    });
  return editText(code, ...edits);
}

/** Builds the guide's service, which here listens only on the loopback address. */
export function buildService(framework: Framework, edit = (code: string) => code): Promise<URL> {
  const adapt = (code: string) =>
    framework === "Fastify"
      ? editText(toFastify(code), ["0.0.0.0", "127.0.0.1"])
      : editText(code, ["?? 3_000)", '$&, "127.0.0.1"']);
  const folder = `${import.meta.dirname}/../../.cache/docs/service/${randomUUID()}`;
  return buildProgram(GUIDE, "express-server.ts", (code) => edit(adapt(code)), folder);
}

interface Answer {
  /** The HTTP status, or the code of the connection's error. */
  readonly status: number | string | undefined;
  readonly body?: string;
  readonly retryAfter?: string | undefined;
}

/** Starts the service, waits until it has served a request, and kills it after the test. */
export async function startService(
  framework: Framework,
  redisUrl: string,
  edit?: (code: string) => string,
) {
  const port = await freePort();
  // Outside production, Express sends the stack of an unhandled error to the client.
  const env = { REDIS_URL: redisUrl, PORT: String(port), NODE_ENV: "development" };
  const program = spawnScript(await buildService(framework, edit), [], env);
  onTestFinished(() => void program.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const) {
    program[stream].on("data", (data) => {
      output[stream] += data;
    });
  }
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  const headers = { "content-type": "application/json" };
  /** Sends a POST with a body, over a connection that then stays open. */
  const send = (path: string, signal?: AbortSignal) =>
    new Promise<Answer>((resolve) => {
      request({ host: "127.0.0.1", port, path, method: "POST", headers, agent, signal })
        .on("response", async (response) => {
          const retryAfter = response.headers["retry-after"];
          resolve({ status: response.statusCode, body: await text(response), retryAfter });
        })
        .on("error", (error: NodeJS.ErrnoException) => resolve({ status: error.code }))
        .end("{}");
    });
  const post = async (path: string, signal?: AbortSignal) => (await send(path, signal)).status;
  const isReady = async () => (await post("/invoices/first/pdf")) === 200;
  // A new process takes seconds on a busy machine.
  await pollUntil("the service responds", isReady, { timeoutMs: 50_000 });
  return { program, output, send, post };
}
