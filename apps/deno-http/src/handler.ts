import { isRedlockError, type Redlock } from "redlatch";
import { readBody } from "./read-body.ts";
import { countSeats, type SeatStore } from "./seat-store.ts";
import { normalizeShowName } from "./show-name.ts";

export interface Service {
  readonly redlock: Redlock;
  readonly store: SeatStore;
  /** The number of seats for a show. */
  readonly capacity: number;
}

type Handler = (request: Request) => Promise<Response>;

/** The most seats in one reservation. */
const MOST_SEATS = 10;

/** A body is kept in memory, so its size needs a limit. */
const MAX_BODY_BYTES = 16_384;

/** How long a request waits for each answer of the store. */
const STORE_TIMEOUT_MS = 5_000;

/** The idempotency key names the reservation, so it has to be too long for two clients to choose the same. */
const IDEMPOTENCY_KEY = /^[\w-]{16,64}$/;

const RESERVATIONS = new URLPattern({ pathname: "/shows/:show/reservations" });
const SHOW = new URLPattern({ pathname: "/shows/:show" });

/**
 * Creates the service. `GET /shows/:show` returns how many seats are left. `POST /shows/:show/reservations` with
 * `{ "seats": 2 }` reserves some, once for each `Idempotency-Key`.
 */
export function createHandler(service: Service): Handler {
  return async (request) => {
    try {
      return await route(service, request);
    } catch (error) {
      return answerTo(error, request.signal);
    }
  };
}

function route(service: Service, request: Request): Response | Promise<Response> {
  const reservations = RESERVATIONS.exec(request.url);
  const name = (reservations ?? SHOW.exec(request.url))?.pathname.groups["show"];
  if (name === undefined) return refusal(404, "NOT_FOUND", "there is only /shows/<name>");
  const show = normalizeShowName(name);
  if (show === undefined)
    return refusal(400, "BAD_REQUEST", "the name of the show must be percent-encoded UTF-8");
  if (reservations) {
    if (request.method !== "POST") return refusal(405, "METHOD", "use POST", { allow: "POST" });
    return reserve(service, show, request);
  }
  if (request.method !== "GET") return refusal(405, "METHOD", "use GET", { allow: "GET" });
  return tell(service, show);
}

async function tell({ store, capacity }: Service, show: string): Promise<Response> {
  const reservations = await waitForStore(store.read(show));
  return Response.json({ show, capacity, left: capacity - countSeats(reservations) });
}

async function reserve(service: Service, show: string, request: Request): Promise<Response> {
  const { redlock, store, capacity } = service;
  // A body that breaks off is refused like an empty one.
  const body = await readBody(request, MAX_BODY_BYTES).catch(() => new Blob());
  if (!body) return refusal(413, "TOO_LARGE", `the body must have at most ${MAX_BODY_BYTES} bytes`);
  const seats = seatsIn(await new Response(body).json().catch(() => undefined));
  if (seats === undefined) {
    return refusal(400, "BAD_REQUEST", `"seats" must be an integer from 1 to ${MOST_SEATS}`);
  }
  const id = request.headers.get("idempotency-key") ?? "";
  if (!IDEMPOTENCY_KEY.test(id)) {
    return refusal(400, "BAD_REQUEST", "send a UUID as the header Idempotency-Key");
  }
  // If the client disconnects while it waits, it leaves the queue.
  const { signal } = request;
  const writeFailure = Promise.withResolvers<never>();
  const reserving = redlock.using(`show:${show}`, { signal }, async (lease) => {
    const reservations = await waitForStore(store.read(show));
    const left = capacity - countSeats(reservations);
    if (Object.hasOwn(reservations, id)) {
      if (reservations[id] !== seats) {
        return refusal(422, "KEY_REUSED", "this key was used for a different number of seats");
      }
      return Response.json({ id, show, seats, left }, { status: 201 });
    }
    if (seats > left) return refusal(409, "SOLD_OUT", `${left} seats are left`);
    // The last check before the write. After it, nothing can tell that another request may be writing.
    lease.assertHeld();
    const writing = store.write(show, { ...reservations, [id]: seats });
    // A late write could overwrite the next holder's. So at the time limit the client gets its answer, but the lock stays.
    waitForStore(writing).catch(writeFailure.reject);
    await writing;
    return Response.json({ id, show, seats, left: left - seats }, { status: 201 });
  });
  return Promise.race([reserving, writeFailure.promise]);
}

/** Rejects if the store does not answer in time. The `timeout` of node-redis does not cover a command that was sent. */
function waitForStore<Reply>(reply: Promise<Reply>): Promise<Reply> {
  const timeLimit = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    timeLimit.reject(new Error(`the store did not answer within ${STORE_TIMEOUT_MS} ms`));
  }, STORE_TIMEOUT_MS);
  return Promise.race([reply, timeLimit.promise]).finally(() => clearTimeout(timer));
}

function seatsIn(body: unknown): number | undefined {
  const { seats } = Object(body) as { seats?: unknown };
  if (typeof seats !== "number" || !Number.isInteger(seats)) return undefined;
  return seats >= 1 && seats <= MOST_SEATS ? seats : undefined;
}

const SOON = { "retry-after": "1" };

/** Only after a 500 may the request have reserved seats. */
function answerTo(error: unknown, { aborted }: AbortSignal): Response {
  if (isRedlockError(error, "RESOURCE_HELD") && !error.workStarted) {
    return refusal(409, "BUSY", "many want seats for this show: try again", SOON);
  }
  if (isRedlockError(error)) {
    console.error(error.message);
    // The work may have written. After a lost lock, another request may also have overwritten its reservation.
    if (error.workStarted) return refusal(500, error.code, "ask again with the same key");
    // Too many servers fail, or this instance is shutting down.
    return refusal(503, error.code, "no reservations can be taken just now", SOON);
  }
  if (aborted) return refusal(499, "GONE", "the client went away");
  console.error(error);
  return refusal(500, "FAULT", "something went wrong; whether seats were taken is not known");
}

function refusal(status: number, code: string, message: string, headers: HeadersInit = {}) {
  return Response.json({ code, message }, { status, headers });
}
