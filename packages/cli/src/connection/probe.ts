import { connect, type NetConnectOpts } from "node:net";
import { type ConnectionOptions, connect as connectTls } from "node:tls";

const TIME_LIMIT_MS = 1_500;
/** How long the server may take to speak first. */
const LISTEN_MS = 300;
/** Enough for the beginning of a reply, which says what it is. */
const MAX_BYTES = 128;
/** Redis takes this for an unknown command. It would log an attack if the request had a Host header. */
const HTTP_REQUEST = "HEAD / HTTP/1.0\r\n\r\n";

/**
 * Opens a socket, and resolves with the first bytes that the server sends, or else with the socket's error or with "".
 *
 * Listens before it writes, because Redis closes the socket after it has said why it refuses a client. A write would
 * then fail, and lose that reply.
 */
export function probe(
  endpoint: NetConnectOpts,
  tls: ConnectionOptions | undefined,
): Promise<string> {
  const answer = new Promise<string>((resolve) => {
    const socket = tls ? connectTls({ ...endpoint, ...tls }) : connect(endpoint);
    let text = "";
    let requestTimer: NodeJS.Timeout | undefined;
    const finish = (): void => {
      clearTimeout(limitTimer);
      clearTimeout(requestTimer);
      socket.destroy();
      resolve(text);
    };
    const limitTimer = setTimeout(finish, TIME_LIMIT_MS);
    socket.on(tls ? "secureConnect" : "connect", () => {
      requestTimer = setTimeout(() => socket.write(HTTP_REQUEST), LISTEN_MS);
    });
    socket.on("data", (bytes: Buffer) => {
      text += bytes.toString("latin1", 0, MAX_BYTES - text.length);
      if (text.includes("\n") || text.length === MAX_BYTES) finish();
    });
    socket.on("error", (error) => {
      text ||= error.message;
      finish();
    });
    socket.on("close", finish);
  });
  // Opening the socket throws if Node refuses an option, such as an IP address as the server name.
  return answer.catch(() => "");
}
