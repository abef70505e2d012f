import { once } from "node:events";
import { createServer } from "node:net";
import { freePort } from "@redlatch/test-servers";

/** A server of the test's own that closes each connection at once, as if Redis were down. */
export async function startBrokenServer(): Promise<AsyncDisposable & { readonly url: string }> {
  const server = createServer((socket) => socket.destroy());
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    url: `redis://127.0.0.1:${port}`,
    async [Symbol.asyncDispose]() {
      server.close();
      await once(server, "close");
    },
  };
}
