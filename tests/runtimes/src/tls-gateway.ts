import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import {
  constants,
  createSecureServer,
  type Http2ServerRequest,
  type Http2ServerResponse,
} from "node:http2";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";
import type { RestServer } from "@redlatch/test-servers";

/** The files of a self-signed certificate for 127.0.0.1. */
export interface Certificate extends Disposable {
  readonly keyFile: string;
  readonly certFile: string;
}

/** What a gateway does instead of answering. Only with "half an answer" does the database get the request. */
export type Fault = "GOAWAY" | "REFUSED_STREAM" | "no close_notify" | "half an answer";

export interface GatewayOptions {
  readonly certificate: Certificate;
  /** Returns the fault for a request, or undefined to pass it on. */
  readonly chooseFault: (body: string) => Fault | undefined;
}

/** Speaks HTTP/2 over TLS in front of a database, on 127.0.0.1. */
export interface TlsGateway extends AsyncDisposable {
  readonly url: string;
}

export function createCertificate(): Certificate {
  const folder = mkdtempSync(join(tmpdir(), "redlatch-tls-"));
  const keyFile = join(folder, "key.pem");
  const certFile = join(folder, "cert.pem");
  const args = [
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=gateway",
    "-addext subjectAltName=IP:127.0.0.1",
    // Deno does not accept the certificate of a CA from a server.
    "-addext basicConstraints=critical,CA:FALSE",
  ].flatMap((line) => line.split(" "));
  execFileSync("openssl", [...args, "-keyout", keyFile, "-out", certFile], { stdio: "ignore" });
  return { keyFile, certFile, [Symbol.dispose]: () => rmSync(folder, { recursive: true }) };
}

export async function startTlsGateway(
  database: RestServer,
  { certificate, chooseFault }: GatewayOptions,
): Promise<TlsGateway> {
  const sockets = new Set<TLSSocket>();

  /** Unlike `end`, `destroy` closes the TCP connection without a close_notify of TLS. */
  function cutConnections(): void {
    for (const socket of sockets) socket.destroy();
  }

  async function serve(request: Http2ServerRequest, response: Http2ServerResponse): Promise<void> {
    const body = await text(request);
    const fault = chooseFault(body);
    if (fault === "GOAWAY") return goAway(request);
    if (fault === "REFUSED_STREAM") return request.stream.close(constants.NGHTTP2_REFUSED_STREAM);
    if (fault === "no close_notify") return cutConnections();

    const headers = { authorization: request.headers.authorization ?? "" };
    const answer = await fetch(database.url + request.url, { method: "POST", headers, body });
    const json = await answer.text();
    response.writeHead(answer.status);
    if (fault === "half an answer") response.write(json.slice(0, json.length / 2), cutConnections);
    else response.end(json);
  }

  const pem = { key: readFileSync(certificate.keyFile), cert: readFileSync(certificate.certFile) };
  const server = createSecureServer(pem, (request, response) => {
    serve(request, response).catch(() => response.destroy());
  });
  server.on("secureConnection", (socket) => sockets.add(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      const closed = once(server, "close");
      server.close();
      cutConnections();
      await closed;
    },
  };
}

/** Says that the previous request was the connection's last, as nginx does after 1,000 of them. */
function goAway({ stream }: Http2ServerRequest): void {
  // The streams of a client have odd numbers.
  const previousStreamId = stream.id! - 2;
  stream.session!.goaway(constants.NGHTTP2_NO_ERROR, previousStreamId);
}
