import { startServers } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

it("DEBUG reaches the command, and does not let redlatch print the password", async () => {
  await using pool = await startServers(1, { password: "s3cret" });
  const { said, closed } = startRedlatch(["run", "-w", "30s", "job", "--", "printenv", "DEBUG"], {
    REDLATCH_NODES: pool.servers[0]!.url,
    DEBUG: "*",
  });
  await closed;
  expect(said).toEqual({ stdout: "*\n", stderr: "" });
});

it("no command prints a password that the server repeats in its error", async () => {
  const args = ["HELLO", "AUTH"].flatMap((name) => ["--rename-command", name, `MY${name}`]);
  await using pool = await startServers(1, { args });
  const nodes = pool.servers[0]!.url.replace("//", "//:s3cret@");
  for (const line of ["run -v job -- true", "status --json job", "list", "doctor"]) {
    const { stdout, stderr } = await runRedlatch(nodes, ...line.split(" "));
    expect(stdout + stderr).toContain("unknown command");
    expect(stdout + stderr).not.toContain("s3cret");
  }
});

it("status hides the password of an address that stands in the place of a name", async () => {
  await using pool = await startServers(1, { password: "s3cret" });
  const { url } = pool.servers[0]!;
  expect((await runRedlatch(url, "status", url)).stdout).toMatch(/^"redis:\/\/\*\*\*@[\d.:]+" /);
});
