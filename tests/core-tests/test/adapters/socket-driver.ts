import { once } from "node:events";
import { connect } from "node:net";
import { type ConnectionOptions, connect as connectTls } from "node:tls";
import {
  type ConnectContext,
  type DriverConnection,
  type SupervisedNode,
  type SupervisedNodeOptions,
  supervisedNode,
} from "@redlatch/driver";
import { encode, parse, type Reply, ReplyError } from "../../../test-servers/src/network/resp.ts";

// Without vitest, so that the programs that tests start can import this file.

/** Returns a node over `openSocket`. Like the node of an adapter, it is named after its address. */
export const socketNode = (
  url: string,
  options?: SupervisedNodeOptions,
  tls?: ConnectionOptions,
): SupervisedNode =>
  supervisedNode(new URL(url).host, (context) => openSocket(url, context, tls), options);

/** A driver that is only a socket. It does not even reject its commands when that closes. */
export async function openSocket(
  url: string,
  { signal, onClose, onMessage }: ConnectContext,
  tls?: ConnectionOptions,
): Promise<Required<DriverConnection>> {
  const { hostname, port, username, password, pathname } = new URL(url);
  const address = { host: hostname, port: Number(port) };
  const socket = (tls ? connectTls({ ...address, ...tls }) : connect(address)).setNoDelay();
  const close = () => socket.destroy();
  signal.addEventListener("abort", close);
  socket.on("error", onClose).on("close", onClose);

  const unanswered: ((reply: Reply) => void)[] = [];
  let received = Buffer.alloc(0);
  socket.on("data", (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    for (let parsed = parse(received, 0); parsed; parsed = parse(received, 0)) {
      const { reply, end } = parsed;
      received = received.subarray(end);
      if (Array.isArray(reply) && reply[0] === "message") onMessage(String(reply[1]));
      else unanswered.shift()?.(reply);
    }
  });
  const send = (command: readonly string[]) =>
    new Promise((resolve, reject) => {
      unanswered.push((reply) => (reply instanceof ReplyError ? reject(reply) : resolve(reply)));
      socket.write(encode(command));
    });

  await once(socket, "connect");
  await Promise.all([
    password && send(["AUTH", username, password]),
    send(["SELECT", pathname.slice(1) || "0"]),
  ]);
  return {
    send,
    subscribe: (channel) => send(["SUBSCRIBE", channel]),
    unsubscribe: (channel) => send(["UNSUBSCRIBE", channel]),
    close,
  };
}
