import { once } from "node:events";
import { text } from "node:stream/consumers";
import { spawnScript, startServers, tcpProxy } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { WriterProcess } from "../demo/writer-process.ts";

it("a writer fails, and does not resend its write, if the reply is lost", async () => {
  await using pool = await startServers(2);
  const [locks, data] = [pool.servers[0]!, pool.servers[1]!];
  await using proxy = await tcpProxy(data);
  const settings = { lockUrls: [locks.url], dataUrl: proxy.url, ttlMs: 60_000, amount: 10 };
  const writer = new WriterProcess({ ...settings, isFenced: true, standsStill: true }, () => {});
  await writer.standsStill(60_000);

  proxy.dropReplies(1);
  writer.goOn();

  // A copy that came after another writer would be refused, and the amount would be added again.
  await expect(writer.ended()).rejects.toThrow("a writer ended with 1");
  expect(await data.command("GET", "{account:1}:balance")).toBe("10");
});

it.each(["hangs", "refuses every token"])("a writer fails if its account %s", async (fault) => {
  await using pool = await startServers(2);
  const [locks, data] = [pool.servers[0]!, pool.servers[1]!];
  if (fault === "hangs") await data.hang();
  else await data.command("SET", "{account:1}:fence", String(Number.MAX_SAFE_INTEGER));
  const settings = { lockUrls: [locks.url], dataUrl: data.url, ttlMs: 60_000, amount: 10 };
  const writer = new WriterProcess({ ...settings, isFenced: true, standsStill: false }, () => {});

  await expect(writer.ended()).rejects.toThrow("a writer ended with 1");
  expect(writer.did("is refused")).toBe(fault === "refuses every token");
});

it("a writer prints only the messages of its errors if its account refuses the login", async () => {
  await using pool = await startServers(1, { password: "right-secret" });
  const { url, port } = pool.servers[0]!;
  const dataUrl = `redis://:wrong-secret@127.0.0.1:${port}`;
  const settings = { lockUrls: [url], dataUrl, ttlMs: 60_000, amount: 10, isFenced: true };
  const program = new URL("../dist/writer.js", import.meta.url);
  const writer = spawnScript(program, [JSON.stringify(settings)]);
  onTestFinished(() => void writer.kill("SIGKILL"));

  const [log, [code]] = await Promise.all([text(writer.stderr), once(writer, "close")]);
  expect(code).toBe(1);
  expect(log).toContain("the account's server fails: WRONGPASS");
  // With ioredis 5, an error that is printed whole shows the password below its stack.
  expect(log).not.toMatch(/^\s+at |secret/m);
});
