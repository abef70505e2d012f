import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { Redlock } from "@redlatch/core";
import { nodeRedisNode } from "@redlatch/redis";
import { pollUntil, type ServerPool, startServers } from "@redlatch/test-servers";
import { createClient } from "redis";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Instance, RUN, runDeno } from "./deno.ts";

const CAPACITY = 60;

describe("seats", () => {
  let pool: ServerPool;
  /** What the instances are configured with: three servers vote, the fourth has the data. */
  let env: { readonly REDIS_URLS: string; readonly STORE_URL: string; readonly CAPACITY: string };
  let instances: Instance[] = [];

  beforeAll(async () => {
    pool = await startServers(4);
    const [STORE_URL = "", ...voters] = pool.servers.map(({ url }) => url);
    env = { REDIS_URLS: voters.join(","), STORE_URL, CAPACITY: String(CAPACITY) };
    const patient = { ...env, LOCK_WAIT_MS: "50000" };
    const hasty = { ...env, LOCK_WAIT_MS: "100" };
    instances = await Promise.all([patient, patient, hasty].map((env) => Instance.start(env)));
  });

  afterAll(async () => {
    await Promise.all(instances.map((instance) => instance.end("SIGKILL")));
    await pool?.stop();
  });

  const countFreeSeats = async (show: string): Promise<number> => {
    const response = await instances[0]!.get(`/shows/${show}`);
    return ((await response.json()) as { left: number }).left;
  };

  /** What is in the store: how many seats each reservation has. */
  const stored = async (show: string): Promise<Record<string, number>> => {
    return JSON.parse(String(await pool.servers[0]!.command("GET", `seats:${show}`)));
  };

  it("seats are sold once, even if many buyers ask two instances at the same time", async () => {
    const requests = Array.from({ length: 120 }, async (_, index) => {
      const response = await instances[index % 2]!.reserve("hamlet", 1 + (index % 3));
      return { status: response.status, ...((await response.json()) as Record<string, unknown>) };
    });
    const answers = (await Promise.all(requests)) as {
      status: number;
      [name: string]: unknown;
    }[];
    const sold = answers.filter(({ status }) => status === 201);
    const refused = answers.filter(({ status }) => status !== 201);
    expect(refused.map(({ status, code }) => `${status} ${code}`)).toEqual(
      Array(refused.length).fill("409 SOLD_OUT"),
    );
    // Nothing that was confirmed is missing, and nothing is there that was not confirmed.
    const confirmed = Object.fromEntries(sold.map(({ id, seats }) => [id, seats]));
    expect(await stored("hamlet")).toEqual(confirmed);
    const seats = sold.reduce((sum, answer) => sum + Number(answer["seats"]), 0);
    expect(seats).toBe(CAPACITY);
    expect(await countFreeSeats("hamlet")).toBe(0);
  });

  it("a repeated request reserves its seats once, and its key is refused for other seats", async () => {
    const key = crypto.randomUUID();
    const copies = [0, 1, 0].map((index) => instances[index]!.reserve("romeo", 2, { key }));
    for (const response of await Promise.all(copies)) {
      expect(response.status).toBe(201);
      expect(await response.json()).toEqual({
        id: key,
        show: "romeo",
        seats: 2,
        left: CAPACITY - 2,
      });
    }
    expect((await instances[1]!.reserve("romeo", 3, { key })).status).toBe(422);
    expect(await stored("romeo")).toEqual({ [key]: 2 });
  });

  it.each([
    { name: "henry", other: "%68enr%79" },
    { name: "henry-20:00", other: "henry-20%3A00" },
    { name: "k%C3%B6nig%20%F0%9F%91%91", other: "k%c3%b6nig%20%f0%9f%91%91" },
    { name: "$&+,;=@[]|", other: "%24%26%2B%2C%3B%3D%40%5B%5D%7C" },
    { name: "!'()*._~", other: "%21%27%28%29%2A%2E%5F%7E" },
    { name: "a%2F%3F%23%5C%5E%0A", other: "a%2f%3f%23%5c^%0a" },
    { name: "%2541", other: "%25%34%31" },
  ])(
    "the show $name keeps its key in the store, and shares its seats with $other",
    async ({ name, other }) => {
      await Promise.all([instances[0]!.reserve(name, 2), instances[1]!.reserve(other, 2)]);
      expect(Object.values(await stored(name))).toEqual([2, 2]);
      expect(await countFreeSeats(other)).toBe(CAPACITY - 4);
    },
  );

  it("a name that cannot be decoded is refused with 400", async () => {
    for (const name of ["100%", "%zz", "k%F6nig", "%C1%A1", "%ED%A0%80"]) {
      expect((await instances[0]!.reserve(name, 1)).status, name).toBe(400);
      expect((await instances[0]!.get(`/shows/${name}`)).status, name).toBe(400);
    }
  });

  const postBody = (show: string, body: Blob | ReadableStream): Promise<Response> => {
    const headers = { "idempotency-key": crypto.randomUUID() };
    const request = { method: "POST", headers, body, duplex: "half" } as const;
    return fetch(`${instances[0]!.url}/shows/${show}/reservations`, request);
  };

  it.each(["with", "without"])(
    "a body %s a Content-Length is accepted up to 16 KiB, and refused with 413 above that",
    async (kind) => {
      const show = `${kind}-length`;
      const send = (bytes: number) => {
        const body = new Blob(['{"seats":', "1}".padStart(bytes - '{"seats":'.length)]);
        return postBody(show, kind === "with" ? body : body.stream());
      };
      expect((await send(16_385)).status).toBe(413);
      expect((await send(16_384)).status).toBe(201);
      expect(await countFreeSeats(show)).toBe(CAPACITY - 1);
    },
  );

  it("a body that is too large is refused before it ends", async () => {
    const body = new ReadableStream({ start: (stream) => stream.enqueue(new Uint8Array(20_000)) });
    expect((await postBody("unfinished", body)).status).toBe(413);
  });

  it("a body that breaks off is refused with 400", async () => {
    const { hostname, port } = new URL(instances[0]!.url);
    const socket = connect(Number(port), hostname);
    socket.write(`POST /shows/broken/reservations HTTP/1.1\r\nHost: ${hostname}\r\n`);
    socket.end("Content-Length: 50\r\n\r\n{");
    expect(await text(socket)).toContain("HTTP/1.1 400");
  });

  it("seats are refused with 409 and Retry-After while another request has the lock", async () => {
    const clients = env.REDIS_URLS.split(",").map((url) => createClient({ url }));
    await Promise.all(clients.map((client) => client.connect()));
    const redlock = new Redlock(clients.map((client) => nodeRedisNode(client)));
    const lease = await redlock.acquire("show:othello", { ttlMs: 60_000 });
    const response = await instances[2]!.reserve("othello", 1);
    expect(response.status).toBe(409);
    expect(response.headers.get("retry-after")).toBe("1");
    expect(await response.json()).toMatchObject({ code: "BUSY" });
    expect(await countFreeSeats("othello")).toBe(CAPACITY);

    // Who goes away while waiting takes no seat when the lock comes free: here the first in line.
    const leaving = new AbortController();
    const gone = instances[0]!
      .reserve("othello", 1, { signal: leaving.signal })
      .catch(() => "gone");
    const staying = instances[0]!.reserve("othello", 2);
    setTimeout(() => leaving.abort(), 200);
    expect(await gone).toBe("gone");
    // Its connection was closed before this one asks, so the instance knows.
    expect(await countFreeSeats("othello")).toBe(CAPACITY);
    await lease.release();
    expect((await staying).status).toBe(201);
    expect(Object.values(await stored("othello"))).toEqual([2]);
    for (const client of clients) client.destroy();
  });

  it("wrong requests are refused with 400, 404 and 405", async () => {
    const [instance] = instances as [Instance];
    const outcome = async (request: Promise<Response>) => {
      const { status, headers } = await request;
      return [status, headers.get("allow")];
    };
    for (const seats of [0, 11, 1.5, "2", undefined]) {
      expect(await outcome(instance.reserve("macbeth", seats))).toEqual([400, null]);
    }
    for (const key of ["", "1"]) {
      expect(await outcome(instance.reserve("macbeth", 1, { key }))).toEqual([400, null]);
    }
    expect(await outcome(instance.get("/"))).toEqual([404, null]);
    expect(await outcome(instance.get("/shows/macbeth/reservations"))).toEqual([405, "POST"]);
    expect(await countFreeSeats("macbeth")).toBe(CAPACITY);
  });

  it("requests get 500 while the store hangs, and only one that has sent its write keeps the lock", async () => {
    const store = pool.servers[0]!;
    const isLocked = async (show: string) => {
      const replies = pool.servers.map((server) => server.command("EXISTS", `lock:show:${show}`));
      return (await Promise.all(replies)).filter((reply) => reply === 1).length >= 2;
    };
    await store.command("CLIENT", "PAUSE", "60000", "WRITE");
    try {
      const writing = instances[0]!.reserve("tempest", 1);
      await expect.poll(() => store.command("INFO", "clients")).toContain("blocked_clients:1");
      // This read waits behind the write, on the same connection.
      const reading = instances[0]!.reserve("pericles", 1);
      expect((await writing).status).toBe(500);
      expect((await reading).status).toBe(500);
      await expect.poll(() => isLocked("pericles")).toBe(false);
      expect(await isLocked("tempest")).toBe(true);
    } finally {
      await store.command("CLIENT", "UNPAUSE");
    }
    expect((await instances[1]!.reserve("tempest", 2)).status).toBe(201);
    expect(Object.values(await stored("tempest"))).toEqual([1, 2]);
    expect(await countFreeSeats("pericles")).toBe(CAPACITY);
  });

  it("a request that loses its lock during its write gets 500, and its repetition reserves nothing more", async () => {
    const [store, ...voters] = pool.servers;
    const key = crypto.randomUUID();
    await store!.command("CLIENT", "PAUSE", "60000", "WRITE");
    const writing = instances[0]!.reserve("timon", 2, { key });
    try {
      await expect.poll(() => store!.command("INFO", "clients")).toContain("blocked_clients:1");
      await Promise.all(voters.map((server) => server.command("DEL", "lock:show:timon")));
    } finally {
      await store!.command("CLIENT", "UNPAUSE");
    }
    const response = await writing;
    expect(response.status).toBe(500);
    expect(await response.json()).toMatchObject({ code: "LEASE_LOST" });
    expect((await instances[0]!.reserve("timon", 2, { key })).status).toBe(201);
    expect(await stored("timon")).toEqual({ [key]: 2 });
  });

  it("seats are sold while one Redis server is dead, and refused with 503 while two are dead", async () => {
    const [, first, second] = pool.servers as [unknown, ...typeof pool.servers];
    await first!.kill();
    expect((await instances[0]!.reserve("lear", 3)).status).toBe(201);
    await second!.hang();
    const response = await instances[2]!.reserve("lear", 3);
    expect(response.status).toBe(503);
    expect(response.headers.get("retry-after")).toBe("1");
    expect(await response.json()).toMatchObject({ code: "QUORUM_UNREACHABLE" });
    await second!.resume();
    const sold = async () => (await instances[2]!.reserve("lear", 3)).status === 201;
    await pollUntil("seats are sold again", sold, { intervalMs: 50 });
    expect(Object.values(await stored("lear"))).toEqual([3, 3]);
  });

  it("an instance that gets SIGTERM finishes its requests before it ends", async () => {
    const requests = Array.from({ length: 20 }, () => instances[0]!.reserve("cymbeline", 1));
    await Promise.race(requests);
    const ended = instances[0]!.end("SIGTERM");
    const settled = await Promise.allSettled(requests);
    expect(await ended).toBe(0);
    const statuses = settled.map((one) => (one.status === "fulfilled" ? one.value.status : 0));
    const sold = statuses.filter((status) => status === 201).length;
    expect(sold).toBeGreaterThan(0);
    expect(statuses).not.toContain(503);
    expect(Object.keys(await stored("cymbeline"))).toHaveLength(sold);
    // Nobody has to wait for the ttl of a lock that was left behind, which is 10 s.
    const isSold = async () => (await instances[2]!.reserve("cymbeline", 1)).status === 201;
    await pollUntil("a seat is sold", isSold, { timeoutMs: 5_000, intervalMs: 50 });
  });

  it("the service names every fault of its configuration, and does not start", async () => {
    const { code, stderr } = await runDeno(RUN, { REDIS_URLS: "localhost", STORE_URL: "" });
    expect(code).toBe(1);
    expect(stderr.trim().split("\n")).toEqual([
      "the configuration cannot be used:",
      "  - REDIS_URLS: number 1 is no redis:// or rediss:// URL",
      "  - STORE_URL is missing: redis://host:port of the Redis with the data",
    ]);
  });

  it("the service passes deno check", async () => {
    expect(await runDeno(["check", "--quiet", "src/main.ts"])).toEqual({ code: 0, stderr: "" });
  });
});
