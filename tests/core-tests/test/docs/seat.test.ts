import type { Redlock } from "@redlatch/core";
import { beforeEach, expect, it, vi } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

interface Route {
  POST(request: Pick<Request, "json">): Promise<Response>;
  /** Replaces its Redlock and its database. */
  setUp(redlock: Redlock, database: object): void;
}

const edit = (code: string) =>
  `${code.replace(/const database = .*/, "let database;")}
  export function setUp(...args) { [redlock, database] = args; }`;

const route = await runBlock<Route>("docs/guides/hand-over.md", "seat-route.ts", undefined, edit);

let deployment: Deployment;
/** Runs before the database stores a sale. */
const duringSale = vi.fn(() => deployment.sleep(100));

beforeEach(() => {
  deployment = new Deployment(1);
  duringSale.mockReset();
  const sales = new Map<string, string>();
  route.setUp(deployment.redlock(), {
    hget: async (_key: string, seat: string) => sales.get(seat) ?? null,
    async hsetnx(_key: string, seat: string, token: string) {
      await duringSale();
      if (!sales.has(seat)) sales.set(seat, token);
    },
  });
});

/** Sends requests at the same time. */
async function postAll(...bodies: object[]) {
  const requests = bodies.map((body) => route.POST({ json: async () => body }));
  const responses = await deployment.run(Promise.all(requests));
  return Promise.all(responses.map(async (one) => [one.status, await one.json()] as const));
}

const post = async (body: object) => (await postAll(body))[0]!;

/** Locks a seat, and returns the request that buys it. */
async function reserve(seat: string): Promise<object> {
  const [status, answer] = await post({ seat });
  expect(status).toBe(200);
  return { seat, ...(answer as object) };
}

const SOLD = [200, { sold: "1" }];
const TOO_LATE = [410, { error: "too late" }];

it("the guide's seat is sold once, and every copy of the request learns of the sale", async () => {
  const purchase = await reserve("1");
  expect(await postAll(purchase, purchase)).toEqual([SOLD, SOLD]);
  expect(await post(purchase)).toEqual(SOLD);
  expect(duringSale).toHaveBeenCalledOnce();
});

it("the guide's seat cannot be locked after it has been sold", async () => {
  await post(await reserve("1"));
  expect(await post({ seat: "1" })).toEqual([409, { error: "sold" }]);
});

it("the handle of one of the guide's seats does not sell another seat", async () => {
  const [status] = await post({ ...(await reserve("1")), seat: "2" });
  expect(status).toBe(400);
  expect(duringSale).not.toHaveBeenCalled();
});

it("a buyer of the guide's seat whose lock has expired is too late, before and after another one buys it", async () => {
  const late = await reserve("1");
  await deployment.clock.advance(121_000);
  const next = await reserve("1");
  expect(await post(late)).toEqual(TOO_LATE);
  expect(await post(next)).toEqual(SOLD);
  expect(await post(late)).toEqual(TOO_LATE);
});

it("the guide's seat counts as sold although its lock is lost during the sale", async () => {
  const purchase = await reserve("1");
  duringSale.mockImplementationOnce(() => {
    deployment.servers[0]!.flush();
    return deployment.sleep(60_000);
  });
  expect(await post(purchase)).toEqual(SOLD);
  expect(await post(purchase)).toEqual(SOLD);
});

it("the guide's seat stays locked for its buyer if the database fails, and a repetition sells it", async () => {
  const purchase = await reserve("1");
  duringSale.mockRejectedValueOnce(new Error("the database is down"));
  await expect(post(purchase)).rejects.toThrow("the database is down");
  expect(await post({ seat: "1" })).toEqual([409, { error: "taken" }]);
  expect(await post(purchase)).toEqual(SOLD);
});

it("a request without a seat locks none of the guide's seats", async () => {
  expect(await post({})).toEqual([400, { error: "no seat" }]);
});
