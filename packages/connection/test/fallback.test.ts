import { cannotStore, wasRejectedBeforeWriting } from "@redlatch/core/internal";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { isInDatabase } from "../src/database.ts";
import type { UserClient } from "../src/index.ts";
import { IS_IN_DATABASE } from "../src/lua/scripts.generated.ts";
import { createClient } from "./fake-driver.ts";
import { peek, useFakeTime } from "./fake-time.ts";
import { ONE_REPLICA, supervise, superviseConnected, WRONGPASS } from "./supervise.ts";

useFakeTime();
beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

const NOPERM = "NOPERM User default has no permissions to run the 'select' command";

/** Creates a supervisor whose own connections are refused. On the user's connection, scripts reply "shared". */
function superviseRefused(options: Partial<UserClient> = {}, message = WRONGPASS) {
  const supervised = supervise(options);
  const { shared } = supervised.client;
  supervised.server.refusal = new Error(message);
  shared.replies = { EVALSHA: "shared" };
  return { ...supervised, shared };
}

it.each([
  [WRONGPASS, {}],
  ["NOAUTH Authentication required.", {}],
  ["ERR invalid password", {}],
  [NOPERM, { hasCredentials: false }],
])("the user's connection stands in if ours is refused with '%s' %o", async (message, options) => {
  const { supervisor, send } = superviseRefused(options, message);
  expect(await peek(send())).toBe("shared");
  expect(supervisor).toMatchObject({ isOrdered: false, isAtMostOnce: false });
});

it.each([
  ["ours fails for another reason", "connect ECONNREFUSED", { hasCredentials: false }],
  ["the client's own credentials lack a permission", NOPERM, { hasCredentials: true }],
  ["it is not ready", WRONGPASS, { isReady: false }],
])("the user's connection does not stand in if %s", async (_, message, options) => {
  const { supervisor, shared, send } = superviseRefused(options, message);
  expect(await peek(send())).toMatchObject({ code: "NOT_SENT", cause: { message } });
  expect(shared.commands).toEqual([]);
  expect(supervisor).toMatchObject({ isOrdered: true, isAtMostOnce: true });
});

it("with minReplicas, the user's connection does not stand in, because WAIT would block it", async () => {
  const { client, server, send } = supervise({}, ONE_REPLICA);
  server.refusal = new Error(WRONGPASS);
  expect(await peek(send())).toMatchObject({ code: "NOT_SENT" });
  expect(client.shared.commands).toEqual([]);
});

it("a command that our open connection may not run goes over the user's", async () => {
  const { client, server, send } = await superviseConnected();
  server.replies = { EVALSHA: new Error("NOAUTH Authentication required.") };
  client.shared.replies = { EVALSHA: "shared" };
  expect(await peek(send("b"))).toBe("shared");
  expect(client.shared.commands.at(-1)).toEqual(["EVALSHA", "sha", "1", "b"]);
  client.shared.replies["EVAL"] = 0;
  expect(await peek(send())).toMatchObject({ cause: server.replies["EVALSHA"] });
});

it("one warning names the server and the refusal while the user's connection stands in", async () => {
  const { send } = superviseRefused({ name: "warned:7000" });
  await peek(send());
  await peek(send());
  expect(vi.mocked(console.warn).mock.calls).toEqual([
    [expect.stringMatching(/locks on warned:7000 now share your client's connection.*WRONGPASS/)],
  ]);
});

it("a refused login is repeated every five seconds, and locks return to our connection when it works", async () => {
  const { supervisor, server, send, listStartsMs } = superviseRefused();
  await peek(send(), 4_999);
  server.refusal = undefined;
  expect(await peek(send(), 1)).toBe("shared");
  expect(await peek(send())).toBe(1);
  expect(listStartsMs()).toEqual([0, 5_000]);
  // A command may still be queued on the user's connection.
  expect(supervisor).toMatchObject({ isOrdered: false, isAtMostOnce: false });
});

it("a refused login is repeated after 100 ms if the user's connection cannot stand in", async () => {
  const { server, send } = superviseRefused({ isReady: false });
  await peek(send(), 100);
  server.refusal = undefined;
  expect(await peek(send())).toBe(1);
});

it("the database is checked before the first command, and then together with each one", async () => {
  const { shared, send } = superviseRefused();
  await peek(send());
  expect(shared.names).toEqual(["EVAL", "EVAL", "EVALSHA"]);
  shared.hang();
  await peek(send());
  expect(shared.names.slice(3)).toEqual(["EVAL", "EVALSHA"]);
  expect(shared.commands.filter(([, , , key]) => !key?.startsWith("a"))).toEqual([]);
});

it("nothing is sent over the connection of a client that has left its database", async () => {
  const { supervisor, shared, send } = superviseRefused({ database: 3 });
  shared.replies = { EVAL: 0 };
  expect(await peek(send())).toMatchObject({
    code: "NOT_SENT",
    message: expect.stringMatching(/^this client gets no lock: it has left database 3.*WRONGPASS/),
  });
  expect(shared.names).toEqual(["EVAL"]);
  expect(supervisor.isAtMostOnce).toBe(true);
});

it("a reply from another database does not count, and later commands wait for the client's return", async () => {
  const { shared, send } = superviseRefused();
  await peek(send());
  shared.replies["EVAL"] = 0;
  const error = await peek(send());
  expect(error).toMatchObject({
    message: expect.stringContaining("has left database 0"),
    cause: { cause: { message: WRONGPASS } },
  });
  expect(error).not.toHaveProperty("code");
  expect(await peek(send())).toMatchObject({ code: "NOT_SENT" });
  shared.replies["EVAL"] = 1;
  expect(await peek(send())).toBe("shared");
});

it("a command fails with the refusal of our login if the user's connection does not work either", async () => {
  const { shared, send } = superviseRefused();
  shared.replies = { EVAL: new Error("NOAUTH Authentication required.") };
  expect(await peek(send())).toMatchObject({ code: "NOT_SENT", cause: { message: WRONGPASS } });
  expect(shared.names).toEqual(["EVAL"]);
});

const OOM = "OOM command not allowed when used memory > 'maxmemory'";

it("a failed check of the database does not pass for a rejection of the command beside it", async () => {
  const { shared, send } = superviseRefused();
  await peek(send());
  shared.replies["EVAL"] = new Error(OOM);
  const error = await peek(send());
  expect(error).toMatchObject({ message: `cannot check the database of your client: ${OOM}` });
  expect([wasRejectedBeforeWriting(error), cannotStore(error)]).toEqual([false, false]);
});

it.each([OOM, "NOSCRIPT No matching script"])(
  "a command that fails with '%s' keeps that error if the check of the database also fails",
  async (message) => {
    const { shared, send } = superviseRefused();
    await peek(send());
    shared.replies = { EVAL: new Error(OOM), EVALSHA: new Error(message) };
    expect(await peek(send())).toBe(shared.replies["EVALSHA"]);
  },
);

it("a client without databases, as of a Cluster, stands in without a check", async () => {
  const { shared, send } = superviseRefused({ database: undefined });
  expect(await peek(send())).toBe("shared");
  expect(shared.names).toEqual(["EVALSHA"]);
});

it("each check of the database uses a new key beside the lock's, and accepts a reply as text", async () => {
  const client = createClient({ database: 3 });
  client.shared.replies = { EVAL: "1" };
  expect([await isInDatabase(client, "a"), await isInDatabase(client, "a")]).toEqual([true, true]);
  const [one, two] = client.shared.commands;
  expect(one).toEqual(["EVAL", IS_IN_DATABASE.lua, "1", expect.stringMatching(/^a:./), "3"]);
  expect(two).not.toEqual(one);
});

it.each(["before", "after"])(
  "commands do not pile up on a user's connection that blocks %s its database is checked",
  async (when) => {
    const { client, send } = superviseRefused();
    if (when === "after") await peek(send());
    const { promise: reply, resolve: unblock } = Promise.withResolvers();
    const sendAsUser = vi.spyOn(client, "send").mockReturnValue(reply);
    for (let count = 0; count < 1_100; count++) send();
    await vi.advanceTimersByTimeAsync(3_000);
    send();
    await vi.advanceTimersByTimeAsync(1_000);
    sendAsUser.mockClear();
    expect(await peek(send())).toMatchObject({ code: "NOT_SENT", cause: { message: WRONGPASS } });
    expect(sendAsUser).not.toHaveBeenCalled();

    sendAsUser.mockRestore();
    unblock(1);
    await vi.advanceTimersByTimeAsync(0);
    expect(await peek(send())).toBe("shared");
  },
);
