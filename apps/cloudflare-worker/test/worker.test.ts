import { randomBytes } from "node:crypto";
import { EventEmitter, once } from "node:events";
import {
  editText,
  pollUntil,
  type RestServer,
  restServer,
  type ServerPool,
  startServers,
} from "@redlatch/test-servers";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { Target } from "./target.ts";
import { Workerd } from "./workerd.ts";

let pool: ServerPool;
let databases: RestServer[];
let target: Target;
let bindings: Record<string, string>;
let workerd: Workerd;
/** Emits each word of a command that a database has executed, after the number of the database. */
const executed = new EventEmitter().setMaxListeners(0);

beforeAll(async () => {
  [pool, target] = await Promise.all([startServers(3), Target.start()]);
  databases = await Promise.all(
    pool.servers.map((server, index) =>
      restServer(server, {
        onExecuted: (command) => {
          for (const word of command) executed.emit(`${index} ${word}`);
        },
      }),
    ),
  );
  bindings = {
    UPSTASH_URLS: databases.map(({ url }) => url).join(","),
    UPSTASH_TOKENS: databases.map(({ token }) => token).join(","),
    TARGET_URL: target.url,
  };
  workerd = await Workerd.start(bindings);
});

afterAll(async () => {
  await workerd?.[Symbol.asyncDispose]();
  await target?.[Symbol.asyncDispose]();
  await Promise.all((databases ?? []).map((database) => database.stop()));
  await pool?.stop();
});

afterEach(() => {
  for (const database of databases) database.heal();
  target.status = 200;
  target.held = undefined;
  target.redirects.clear();
});

const calls = (id: string): number => target.began.filter((one) => one === id).length;

/** How long each database keeps the key of an event, in milliseconds; -2 where it has none. */
const keptMs = (id: string): Promise<number[]> =>
  Promise.all(
    pool.servers.map(async (server) => {
      const keys = ["", "result-00gd0:"].map((prefix) => `${prefix}lock:once:webhook:shop:${id}`);
      return Math.max(
        ...(await Promise.all(keys.map((key) => server.command("PTTL", key)))).map(Number),
      );
    }),
  );

/** Sooner than a lock would expire. */
const soon = { timeoutMs: 10_000, intervalMs: 20 };

const nothingIsKept = (id: string) =>
  pollUntil(
    `no database keeps ${id}`,
    async () => {
      return (await keptMs(id)).every((ms) => ms === -2);
    },
    soon,
  );

/** The mark of a processed event lasts far longer than a lock. A majority of three is enough. */
const isRemembered = (id: string, by = 2) =>
  pollUntil(
    `${by} of 3 databases remember ${id}`,
    async () => (await keptMs(id)).filter((ms) => ms > 3_600_000).length >= by,
    soon,
  );

it("a webhook is processed once, even if several copies arrive at the same time or later", async () => {
  // The databases know the scripts, and the Worker runs.
  await workerd.deliver("order-0");
  const copies = await Promise.all(Array.from({ length: 6 }, () => workerd.deliver("order-1")));
  for (const { status, outcome } of copies) {
    expect([
      [200, "processed"],
      [200, "duplicate"],
      [409, "busy"],
    ]).toContainEqual([status, outcome]);
  }
  // If the copies have prevented each other, the next one is processed.
  const repeat = async () => (await workerd.deliver("order-1")).outcome;
  await expect.poll(repeat).toBe("duplicate");
  expect(calls("order-1")).toBe(1);
  expect(await workerd.deliver("order-2")).toMatchObject({ status: 200, outcome: "processed" });
});

it("a webhook is answered as busy, with Retry-After, while a copy is being processed", async () => {
  const { promise, resolve: go } = Promise.withResolvers<void>();
  target.held = promise;
  const first = workerd.deliver("slow-1");
  await pollUntil("it is being processed", () => calls("slow-1") === 1);
  const copy = await workerd.deliver("slow-1");
  expect(copy).toMatchObject({ status: 409, outcome: "busy", retryAfter: "5" });
  go();
  expect(await first).toMatchObject({ status: 200, outcome: "processed" });
  expect(calls("slow-1")).toBe(1);
});

it("a webhook costs one request per database to lock it, and one to remember it", async () => {
  const requests = () => databases.reduce((sum, database) => sum + database.requests, 0);
  let deliveries = 0;
  const cost = async () => {
    const [id, before] = [`cost-${deliveries++}`, requests()];
    await workerd.deliver(id);
    await isRemembered(id, 3);
    return requests() - before;
  };
  // It costs more if a database does not know a script yet, or grants the lock only after the work has ended.
  await expect.poll(cost).toBe(6);
});

it("a webhook that the target refused is processed when it is delivered again", async () => {
  target.status = 500;
  expect(await workerd.deliver("refused-1")).toMatchObject({ status: 502 });
  await nothingIsKept("refused-1");
  target.status = 200;
  expect(await workerd.deliver("refused-1")).toMatchObject({ outcome: "processed" });
  expect(calls("refused-1")).toBe(2);
});

it.each([302, 307])(
  "a webhook that the target redirects with %i is refused, and its next copy is processed",
  async (status) => {
    const id = `login-${status}`;
    target.redirects.set("/", { status, location: "/login" });
    expect(await workerd.deliver(id)).toMatchObject({
      status: 502,
      outcome: `the target answered ${status}`,
    });
    await nothingIsKept(id);
    target.redirects.clear();
    expect(await workerd.deliver(id)).toMatchObject({ outcome: "processed" });
    expect(calls(id)).toBe(1);
  },
);

it("a webhook that the target does not answer in time is refused, and its lock is released", async () => {
  const shortenLimit = (code: string) => editText(code, [/(?<=TARGET_TIMEOUT_MS = )\w+/, "300"]);
  await using hasty = await Workerd.start(bindings, shortenLimit);
  target.held = new Promise(() => {});
  expect(await hasty.deliver("silent-1")).toMatchObject({
    status: 502,
    outcome: "the target did not answer within 300 ms",
  });
  await nothingIsKept("silent-1");
});

it("a webhook is processed while one database is down, and refused with 503 while two are down", async () => {
  databases[0]!.answer(500);
  expect(await workerd.deliver("outage-1")).toMatchObject({ outcome: "processed" });
  databases[1]!.halfOpen();
  const refused = await workerd.deliver("outage-2");
  expect(refused).toMatchObject({ status: 503, retryAfter: "5" });
  expect(calls("outage-2")).toBe(0);
  for (const database of databases) database.heal();
  await nothingIsKept("outage-2");
  expect(await workerd.deliver("outage-2")).toMatchObject({ outcome: "processed" });
});

async function startWithOneDatabase(): Promise<Workerd> {
  // The other tests use this database as one of three.
  await pool.servers[0]!.command("DEL", "node-list:lock:");
  const { url, token } = databases[0]!;
  return Workerd.start({ ...bindings, UPSTASH_URLS: url, UPSTASH_TOKENS: token });
}

it("a Worker with one database processes a webhook once, and answers 503 while the database is down", async () => {
  await using single = await startWithOneDatabase();
  await Promise.all(Array.from({ length: 6 }, () => single.deliver("single-1")));
  expect(await single.deliver("single-1")).toMatchObject({ status: 200, outcome: "duplicate" });
  expect(calls("single-1")).toBe(1);
  databases[0]!.answer(500);
  expect(await single.deliver("single-2")).toMatchObject({ status: 503, retryAfter: "5" });
  databases[0]!.heal();
  expect(await single.deliver("single-2")).toMatchObject({ status: 200, outcome: "processed" });
  expect(calls("single-2")).toBe(1);
});

it("a database that hangs during several requests causes one warning, and is used again afterwards", async () => {
  await using single = await startWithOneDatabase();
  const countInLog = (text: string): number => single.log.join("").split(text).length - 1;
  const ids = ["warned-1", "warned-2", "warned-3", "warned-4"];
  databases[0]!.halfOpen();
  for (const id of ids) expect(await single.deliver(id)).toMatchObject({ status: 503 });
  await expect.poll(() => countInLog("no quorum for")).toBe(ids.length);
  expect(countInLog("gives no usable answer")).toBe(1);
  databases[0]!.heal();
  expect(await single.deliver("warned-5")).toMatchObject({ status: 200, outcome: "processed" });
});

describe("a sender that hangs up", () => {
  /** The abort event in the app's own handler: the cancellation that these tests rely on. */
  const hangUps = (): number => workerd.log.join("").split("the sender hung up").length - 1;

  /**
   * Resolves when all databases have executed the first command for an event. No polling, which could take longer than
   * the delayed answers.
   */
  const lockIsTaken = (id: string): Promise<unknown> =>
    Promise.all(
      databases.map((_, index) => once(executed, `${index} lock:once:webhook:shop:${id}`)),
    );

  /** Hangs up, and proves that the handler was told while it was at work. */
  async function hangUp(id: string, when: Promise<unknown>): Promise<void> {
    const before = hangUps();
    await workerd.hangUp(id, when);
    await pollUntil("the handler was cancelled", () => hangUps() === before + 1, soon);
  }

  it("a sender that hangs up while the lock is being taken leaves no key and does not harm the isolate", async () => {
    const { isolate } = await workerd.deliver("before-1");
    await isRemembered("before-1", 3);
    // The keys are set, but the Worker does not hear of it yet.
    for (const database of databases) database.delay(700);
    await hangUp("left-1", lockIsTaken("left-1"));
    expect(calls("left-1")).toBe(0);
    await nothingIsKept("left-1");
    for (const database of databases) database.heal();
    expect(await workerd.deliver("left-1")).toMatchObject({ outcome: "processed", isolate });
    expect(calls("left-1")).toBe(1);
  });

  it("a sender that hangs up during the work does not stop it, and the event is remembered", async () => {
    const { promise, resolve: go } = Promise.withResolvers<void>();
    target.held = promise;
    await hangUp(
      "left-2",
      pollUntil("it is being processed", () => calls("left-2") === 1),
    );
    go();
    await isRemembered("left-2");
    expect(await workerd.deliver("left-2")).toMatchObject({ outcome: "duplicate" });
    expect(calls("left-2")).toBe(1);
  });

  it("a sender that hangs up during work that fails leaves no key", async () => {
    target.status = 500;
    const { promise, resolve: go } = Promise.withResolvers<void>();
    target.held = promise;
    await hangUp(
      "left-3",
      pollUntil("it is being processed", () => calls("left-3") === 1),
    );
    expect((await keptMs("left-3")).filter((ms) => ms > 0).length).toBeGreaterThanOrEqual(2);
    go();
    await nothingIsKept("left-3");
  });

  it("many senders that hang up in one isolate leave nothing behind", async () => {
    const { isolate } = await workerd.deliver("before-2");
    await isRemembered("before-2", 3);
    for (const database of databases) database.delay(700);
    const ids = Array.from({ length: 10 }, (_, index) => `many-${index}`);
    const before = hangUps();
    await Promise.all(ids.map((id) => workerd.hangUp(id, lockIsTaken(id))));
    await pollUntil("all were cancelled", () => hangUps() === before + ids.length, soon);
    await Promise.all(ids.map(nothingIsKept));
    expect(ids.map(calls)).toEqual(ids.map(() => 0));
    for (const database of databases) database.heal();
    const again = await Promise.all(ids.map((id) => workerd.deliver(id)));
    expect(again.map(({ outcome }) => outcome)).toEqual(ids.map(() => "processed"));
    expect(new Set(again.map((one) => one.isolate))).toEqual(new Set([isolate]));
  });
});

it("the target gets the signature of a webhook, and a forgery that it refuses does not stop the real one", async () => {
  const signed = { "webhook-timestamp": "2", "webhook-signature": "v1,real" };
  target.status = 401;
  await workerd.deliver("signed-1", { ...signed, "webhook-signature": "v1,forged" });
  target.status = 200;
  const deliver = () => workerd.deliver("signed-1", { ...signed, "webhook-source": "other" });
  await expect.poll(deliver).toMatchObject({ outcome: "processed" });
  expect(target.lastHeaders).toMatchObject({ ...signed, "webhook-source": "shop" });
});

it.each(["with", "without"])(
  "a body %s a Content-Length is forwarded unchanged up to 1 MiB, and refused with 413 above that",
  async (kind) => {
    const id = `${kind}-length`;
    const send = (body: Blob) => workerd.deliverBody(id, kind === "with" ? body : body.stream());
    const largest = randomBytes(1_048_576);
    expect(await send(new Blob([largest, "x"]))).toBe(413);
    expect(calls(id)).toBe(0);
    expect(await send(new Blob([largest]))).toBe(200);
    expect(target.lastBody.equals(largest)).toBe(true);
    expect(target.lastHeaders["content-length"]).toBe("1048576");
  },
);

it("a body that is too large is refused before it ends", async () => {
  const body = new ReadableStream({ start: (stream) => stream.enqueue(new Uint8Array(1_100_000)) });
  expect(await workerd.deliverBody("unfinished-1", body)).toBe(413);
});

it("a webhook is not processed again under another encoding of its source", async () => {
  await workerd.deliver("encoded-1");
  const copy = await workerd.request("POST", "/webhooks/%73hop", { "webhook-id": "encoded-1" });
  expect(copy.status).toBe(404);
  expect(calls("encoded-1")).toBe(1);
});

it.each([
  ["shop", "null"],
  ["shop", "undefined"],
  ["shop", "order:NaN:paid"],
  ["shop", "[object Object]"],
  ["undefined", "lacking-1"],
])("a webhook from %s with the ID %s is refused with 400", async (source, id) => {
  const { status } = await workerd.request("POST", `/webhooks/${source}`, { "webhook-id": id });
  expect([status, calls(id)]).toEqual([400, 0]);
});

it("a webhook whose ID only contains the word null is processed", async () => {
  expect(await workerd.deliver("null-1")).toMatchObject({ status: 200, outcome: "processed" });
});

it("a wrong request is refused", async () => {
  const requestStatus = async (...request: Parameters<Workerd["request"]>) =>
    (await workerd.request(...request)).status;
  expect(await requestStatus("GET", "/webhooks/shop")).toBe(405);
  expect(await requestStatus("POST", "/webhooks/shop")).toBe(400);
  expect(await requestStatus("POST", "/")).toBe(404);
});

it("a Worker without a configuration logs what is missing, and shows nothing to strangers", async () => {
  await using bare = await Workerd.start({ UPSTASH_URLS: "https://a.test,b", UPSTASH_TOKENS: "t" });
  const answer = await bare.deliver("any-1");
  expect(answer).toMatchObject({ status: 500, outcome: "not configured: see the log" });
  await pollUntil("it is logged", () => bare.log.join("").includes("TARGET_URL is missing"));
  expect(bare.log.join("")).toContain("UPSTASH_URLS: number 2 is no https:// URL");
  expect(bare.log.join("")).toContain("UPSTASH_TOKENS has 1 tokens for 2 URLs");
});
