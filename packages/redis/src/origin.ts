import { BEFORE_MOVING, describeSelect } from "@redlatch/connection";
import { type Client, readClientId } from "./client.ts";
import { nodeName, readUrl } from "./name.ts";
import { readPlace } from "./socket.ts";

type Match = "same" | "other" | "unknown";

/** Whether a client was created with the server and the database that its duplicates get. */
export interface Origin {
  readonly server: Match;
  readonly database: Match;
}

/** The host, port and database at the start of a client's ID, as in `localhost:unknown/0-1f2e3d4c`. */
const CLIENT_ID = /^(.+):(\d+|unknown)\/(\d+)-[\da-f]+$/;

/** Finds out what it can without asking the server. */
export function compareOrigin(client: Client): Origin {
  const place = readPlace(client);
  const inUrl = readUrl(place.url);
  const [, host, port, database] = CLIENT_ID.exec(readClientId(client)) ?? [];
  const socket = { ...place.socket, ...inUrl.socket };

  let server: Match = "unknown";
  if (socket.path !== undefined) {
    if (inUrl.socket?.path !== undefined) server = "same";
  } else if (inUrl.socket?.port !== undefined) {
    server = "same";
  } else if (host !== undefined) {
    const isSameHost = inUrl.socket !== undefined || host === (socket.host ?? "unknown");
    server = isSameHost && port === `${socket.port ?? "unknown"}` ? "same" : "other";
  }

  // With `/0` beside `database`, the client selects that database, but its options and duplicates say 0.
  if (inUrl.database !== 0) return { server, database: "same" };
  if (database === undefined) return { server, database: "unknown" };
  return { server, database: database === "0" ? "same" : "other" };
}

/** Says why a client does not have the keys of its duplicates, and what to do. */
export function describeMismatch(client: Client, origin: Origin): string {
  const socketFact = `its socket object was changed after the client was created, as duplicate({ url }) or a second client with a URL does, so its locks would be on ${nodeName(client)}, which is not its server. If other processes already lock there, give Redlatch a second client for that address, which leaves the locks where they are. Otherwise give each client its own socket object. ${BEFORE_MOVING}`;
  if (origin.server === "other") return socketFact;
  const databaseFact =
    origin.database === "same"
      ? describeSelect(client.options.database || 0)
      : `it has database 0 in its URL (/0), where its locks would be, but has selected another one with its database option or select(). Give Redlatch a second client with only the URL, which leaves the locks where they are. Or remove the /0, and use only the database option. ${BEFORE_MOVING}`;
  if (origin.server === "same") return databaseFact;
  return `${databaseFact}. If it has not changed its database, ${socketFact}`;
}
