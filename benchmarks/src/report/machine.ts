import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { cpus, totalmem } from "node:os";
import { fileURLToPath } from "node:url";
import { requireProgram } from "@redlatch/test-servers";

/** Where, when and with which programs a scenario was run. */
export interface RunRecord {
  readonly machine: string;
  readonly programs: readonly string[];
  /** Redlatch's version. */
  readonly version: string;
  readonly commit: string;
  /** In ISO format. */
  readonly startedAt: string;
}

export function startRecord(): RunRecord {
  const [cpu] = cpus();
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB`;
  return {
    machine: `${cpus().length} × ${cpu?.model.trim()}, ${memory}, ${process.platform}`,
    programs: [
      `Node ${process.versions.node}`,
      serverVersion(),
      `ioredis ${readVersion("ioredis")}`,
      `node-redis ${readVersion("redis")}`,
    ],
    version: readVersion("../../.."),
    commit: commitOfCheckout(),
    startedAt: new Date().toISOString(),
  };
}

/** @param name - That of a package, or the path of its folder. */
const readVersion = (name: string): string =>
  createRequire(import.meta.url)(`${name}/package.json`).version;

function serverVersion(): string {
  if (process.env["REDLATCH_SERVERS"] === "containers") return "servers in containers";
  const binary = requireProgram("redis-server");
  const words = execFileSync(binary, ["--version"], { encoding: "utf8" }).split(" ");
  return `${words[0]} ${words.find((word) => word.startsWith("v="))?.slice(2) ?? ""}`;
}

function commitOfCheckout(): string {
  const git = (...args: string[]) =>
    execFileSync("git", args, {
      cwd: fileURLToPath(new URL(".", import.meta.url)),
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
    }).trim();
  try {
    // Only code counts, because the run itself changes the documentation.
    const changes = git("status", "--porcelain", "--", ":/packages", ":/benchmarks");
    return git("rev-parse", "--short", "HEAD") + (changes ? " with changes" : "");
  } catch {
    return "not in git";
  }
}
