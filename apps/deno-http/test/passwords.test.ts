import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { Instance } from "./deno.ts";

it("the service logs no password if its store does not know the login command", async () => {
  const args = ["--rename-command", "HELLO", "HIDDEN"];
  await using pool = await startServers(1, { password: "store-secret", args });
  const { url } = pool.servers[0]!;
  const instance = await Instance.start({ REDIS_URLS: url, STORE_URL: url });
  onTestFinished(async () => void (await instance.end("SIGKILL")));
  const readLog = () => instance.complaints.join("");
  await expect.poll(readLog).toMatch(/the store fails: ERR unknown command .*\n/);
  expect(readLog()).not.toContain("store-secret");
});
