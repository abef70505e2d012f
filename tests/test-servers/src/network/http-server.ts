import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";

export interface HttpServer extends Disposable {
  readonly url: string;
}

/** Starts an HTTP server on a free port. Disposing of it also closes the connections of unanswered requests. */
export async function startHttpServer(listener: RequestListener): Promise<HttpServer> {
  const server = createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

/** Acts as a service whose session has expired: it redirects each write to a login page, which answers with 200. */
export const redirectWritesToLogin: RequestListener = ({ method, url }, response) => {
  if (url === "/login") response.end("Please log in");
  else if (method === "GET") response.writeHead(404).end();
  else response.writeHead(303, { location: "/login" }).end();
};
