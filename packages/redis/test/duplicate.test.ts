import { inspect } from "node:util";
import { expect, it, vi } from "vitest";
import { createNode, createSlowClient, FakeClient, peek, sendScript } from "./fake-client.ts";

it("the connection for locks has the client's socket options, and gives up on no command", async () => {
  const socket = { host: "127.0.0.2", port: 2, tls: true };
  const limits = { commandOptions: { timeout: 1 }, commandsQueueMaxLength: 1 };
  const client = new FakeClient({ ...limits, socket: { ...socket, socketTimeout: 1 } });
  const { own } = await createNode(client);
  expect(own.options["socket"]).toMatchObject({ ...socket, socketTimeout: undefined });
  // node-redis 6 has a default timeout, which only an explicit undefined removes.
  expect(own.options["commandOptions"]).toStrictEqual({ timeout: undefined });
  expect(own.options["commandsQueueMaxLength"]).toBeUndefined();
});

it("only the user's connection keeps the process alive, even if the server never answers", async () => {
  const { client, own } = await createNode(createSlowClient());
  expect([client.keepsProcessAlive, own.keepsProcessAlive]).toEqual([true, false]);
});

it.each<[string, (own: FakeClient) => void]>([
  ["succeeds", (own) => own.open()],
  ["fails", (own) => own.fail(new Error("connect ECONNREFUSED"))],
])(
  "a connection that is closed while it dials is destroyed when that %s, as node-redis 5 cannot do it earlier",
  async (_, endDialing) => {
    const { client, own } = await createNode(createSlowClient());
    client.destroy();
    await vi.advanceTimersByTimeAsync(2_000);
    expect(own.isOpen).toBe(true);
    endDialing(own);
    expect(own.isOpen).toBe(false);
  },
);

it("a connection that has failed is destroyed, so that node-redis does not open it again", async () => {
  const { own } = await createNode(createSlowClient());
  own.fail(new Error("connect ECONNREFUSED"));
  expect(own.isOpen).toBe(false);
});

it("a connection that node-redis has closed is not destroyed again, which would throw", async () => {
  const { own } = await createNode();
  own.isOpen = false;
  expect(() => own.fail(new Error("Socket closed unexpectedly"))).not.toThrow();
  expect(() => own.fail(new Error("a later error"))).not.toThrow();
});

it("an error that costs no connection leaves the connection for locks in use", async () => {
  const { node, own } = await createNode();
  own.emit("error", new Error("of a ping"));
  expect(await peek(sendScript(node))).toBe(1);
  expect(own.commandNames).toEqual(["EVAL"]);
});

it("a command rejects with the cause if connect() fails without an event", async () => {
  const cause = new Error("the credentials provider has failed");
  vi.spyOn(FakeClient.prototype, "connect").mockRejectedValue(cause);
  const { node } = await createNode(createSlowClient());
  expect(await peek(sendScript(node))).toMatchObject({ code: "NOT_SENT", cause });
});

it("a refused login of the connection for locks puts no password into the error of a command", async () => {
  const { node, own } = await createNode(createSlowClient());
  const reply = sendScript(node);
  own.fail(new Error("ERR unknown command 'HELLO', with args beginning with: 'pa55word'"));
  const error = inspect(await peek(reply), { depth: Infinity });
  expect(error).toContain("unknown command");
  expect(error).not.toContain("pa55word");
});

it("a subscription hears its own channel, and ends on the connection while others stay", async () => {
  const { client, node } = await createNode();
  const heard = vi.fn();
  await node.subscribe!("stays", () => {});
  const end = await node.subscribe!("ends", heard);
  const subscriber = client.duplicates[1]!;
  for (const channel of ["stays", "ends"]) subscriber.publish(channel);
  expect(heard).toHaveBeenCalledOnce();
  await end();
  expect(subscriber.channels).toEqual(["stays"]);
});

it("a new connection follows a handover, at which node-redis replaces the socket object", async () => {
  const { client, node, own } = await createNode();
  client.options["socket"] = { host: "127.0.0.2", port: 2 };
  own.fail(new Error("Socket closed unexpectedly"));
  await peek(sendScript(node));
  expect(client.duplicates.at(-1)?.options["socket"]).toMatchObject({ host: "127.0.0.2", port: 2 });
});
