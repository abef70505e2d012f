import { beforeEach, expect, it, vi } from "vitest";
import {
  createNode,
  FakeClient,
  FakeCluster,
  peek,
  replyError,
  sendScript,
} from "./fake-client.ts";

const WRONGPASS = "WRONGPASS invalid username-password pair";
const NOPERM = "NOPERM User default has no permissions";

beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));

/** Sends a script while the server turns the connection for locks away. Returns its reply or error. */
function sendWhileRefused(client: FakeClient, refusal: string): Promise<unknown> {
  const reply = sendScript(createNode(client).node);
  // A Cluster makes a second attempt.
  for (const own of client.duplicates) own.fail(replyError(refusal));
  return peek(reply);
}

it.each([{}, { scaleReads: "master" }])(
  "a Cluster stands in for a refused connection, without being asked for a database: %o",
  async (options) => {
    const cluster = new FakeCluster(options);
    expect(await sendWhileRefused(cluster, WRONGPASS)).toBe(1);
    expect(cluster.commands).toEqual([["eval", "return 1", "1", "a"]]);
  },
);

it.each(["slave", "all", () => {}])(
  "a Cluster that may read from replicas does not stand in for a refused connection: %s",
  async (scaleReads) => {
    const reply = await sendWhileRefused(new FakeCluster({ scaleReads }), WRONGPASS);
    expect(reply).toMatchObject({ code: "NOT_SENT" });
  },
);

it("a Sentinel client that prefers a replica does not stand in for a refused connection", async () => {
  const send = (role: string) => sendWhileRefused(new FakeClient({ role }), WRONGPASS);
  expect(await send("master")).toBe(1);
  expect(await send("slave-master")).toMatchObject({ code: "NOT_SENT" });
});

it("a client that is reconnecting does not stand in, as it would keep the command for later", async () => {
  const client = Object.assign(new FakeClient(), { status: "reconnecting" });
  expect(await sendWhileRefused(client, WRONGPASS)).toMatchObject({ code: "NOT_SENT" });
});

it("a client without a password stands in after NOPERM, as it may have logged in with auth()", async () => {
  expect(await sendWhileRefused(new FakeClient(), NOPERM)).toBe(1);
});

it.each([
  ["client", new FakeClient({ password: "secret" })],
  ["Cluster", new FakeCluster({ redisOptions: { password: "secret" } })],
])(
  "a %s with a password does not stand in after NOPERM, as it is the same user",
  async (_, client) => {
    expect(await sendWhileRefused(client, NOPERM)).toMatchObject({ code: "NOT_SENT" });
  },
);
