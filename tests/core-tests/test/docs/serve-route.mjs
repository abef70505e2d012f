// Serves a module's POST(request) over HTTP, as a platform does, and tells the port.
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

const { POST } = await import(process.argv[2]);

const server = createServer(async (incoming, outgoing) => {
  const body = await text(incoming);
  try {
    const response = await POST(new Request("http://127.0.0.1/", { method: "POST", body }));
    outgoing.writeHead(response.status).end(await response.text());
  } catch (error) {
    outgoing.writeHead(500).end(JSON.stringify({ error: String(error) }));
  }
});
server.listen(0, "127.0.0.1", () => {
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  console.log(port);
});
