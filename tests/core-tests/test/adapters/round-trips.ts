import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { freePort } from "@redlatch/test-servers";
import { onTestFinished } from "vitest";

/** Starts a proxy for one test. It counts round trips by the order of requests and replies, and not by their times. */
export async function countRoundTrips({ host, port }: { host: string; port: number }) {
  const requests: { text: string; roundTrips: number }[] = [];
  let most = 0;
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ host, port, noDelay: true });
    // A connection that opens late has waited for the replies on another one.
    let [completed, begun] = [most, most];
    client.on("data", (data) => {
      requests.push({ text: String(data), roundTrips: completed });
      begun = completed + 1;
    });
    server.on("data", () => {
      completed = begun;
      most = Math.max(most, completed);
    });
    pipeline(client, server, client, () => {});
  }).listen(await freePort(), "127.0.0.1");
  onTestFinished(() => void proxy.close());
  await once(proxy, "listening");
  return {
    url: `redis://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    /** How many round trips came before the first request with this word. */
    before: (word: string) => requests.find(({ text }) => text.includes(word))?.roundTrips,
  };
}
