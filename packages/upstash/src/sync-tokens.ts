import { type HttpClient, readSyncToken, writeSyncToken } from "./client.ts";
import { waitForMicrotasks } from "./microtasks.ts";

/** Far more turns of the microtask queue than pass between a grant and the first command of its work. */
const LENDING_TURNS = 500;

/** What was known when a request was sent. */
export interface SentRequest {
  /** Its place among the requests that we have sent for this client, from 1. */
  readonly number: number;
  /** The token that the client had at that time. */
  readonly syncToken: string;
  /** The last token that the client had received for a command of the application. */
  readonly applicationToken: string;
}

/** The nodes of one client share their record. Otherwise each would take the others' tokens for the application's. */
const byClient = new WeakMap<HttpClient, SyncTokens>();

export function getSyncTokens(http: HttpClient): SyncTokens {
  return byClient.getOrInsertComputed(http, () => new SyncTokens(http));
}

/**
 * Passes the sync tokens of our responses on to the user's client. Upstash serves that client's reads from a replica,
 * which first catches up with the client's token. Tokens are opaque, so only the order of requests and responses shows
 * which of two is newer (packages/upstash/decisions/sync-tokens.md).
 */
export class SyncTokens {
  readonly #http: HttpClient;
  #requests = 0;
  #applicationToken = "";
  #lastPassed = { requestNumber: 0, syncToken: "" };

  constructor(http: HttpClient) {
    this.#http = http;
  }

  /** Call it just before a request is sent. */
  noteRequest(): SentRequest {
    this.#requests++;
    this.#applicationToken = this.#readApplicationToken();
    return {
      number: this.#requests,
      syncToken: readSyncToken(this.#http),
      applicationToken: this.#applicationToken,
    };
  }

  /** Whether the client's token has stayed the same since the request. The response's token is then at least as new. */
  isUnchangedSince(request: SentRequest): boolean {
    return readSyncToken(this.#http) === request.syncToken;
  }

  /** Whether a command of the application, or a later request of ours, has given the client a token since the request. */
  isOvertaken(request: SentRequest): boolean {
    if (this.#readApplicationToken() !== request.applicationToken) return true;
    return this.#lastPassed.requestNumber > request.number;
  }

  /** Gives the client the token that has come with the response to this request. */
  passOn(request: SentRequest, syncToken: string): void {
    this.#applicationToken = this.#readApplicationToken();
    this.#lastPassed = { requestNumber: request.number, syncToken };
    writeSyncToken(this.#http, syncToken);
  }

  /**
   * Gives the client a token only for the commands that a new holder sends at once. The client has its own token back
   * before a timer or I/O wakes any other task.
   */
  lend(syncToken: string): void {
    const http = this.#http;
    const ownToken = readSyncToken(http);
    writeSyncToken(http, syncToken);
    waitForMicrotasks(LENDING_TURNS).then(() => {
      if (readSyncToken(http) === syncToken) writeSyncToken(http, ownToken);
    });
  }

  #readApplicationToken(): string {
    const current = readSyncToken(this.#http);
    return current === this.#lastPassed.syncToken ? this.#applicationToken : current;
  }
}
