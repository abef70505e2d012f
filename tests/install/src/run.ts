import { execFile, spawn } from "node:child_process";
import { tmpdir } from "node:os";
import { promisify } from "node:util";

/** Settings of the npm, pnpm, turbo and vitest that run the tests. A user's terminal has none of them. */
const OURS =
  /^(p?npm_(?!config_(registry|cafile|.*proxy)$)|TURBO_(?!TELEMETRY)|VITEST|MODE$|NODE_ENV$|NODE_OPTIONS$)/i;

const environment = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !OURS.test(name)),
);

/**
 * Saves requests to the registry, also in the npm that builds a package from git. `prefer-offline` would save more, but
 * hides every release that is newer than the cache.
 */
const FEW_REQUESTS = {
  npm_config_audit: "false",
  npm_config_update_notifier: "false",
};

/** Ends programs that hang. On a busy machine, the checks of `npm test` take minutes. */
const WITHIN_MS = 480_000;

type Variables = Readonly<Record<string, string>>;

/**
 * Runs a program in a folder, as from a user's terminal, and returns what it has printed. If it fails, throws an error
 * with everything that it printed.
 */
export async function execute(
  program: string,
  args: readonly string[],
  options: { readonly cwd: string; readonly env?: Variables; uid?: number; gid?: number },
): Promise<{ stdout: string; stderr: string }> {
  const env = { ...environment, ...FEW_REQUESTS, NO_COLOR: "1", ...options.env };
  try {
    const limits = { timeout: WITHIN_MS, maxBuffer: 2 ** 26 };
    return await promisify(execFile)(program, args, { ...options, ...limits, env });
  } catch (error) {
    const { stdout = "", stderr = "" } = error as { stdout?: string; stderr?: string };
    const command = [program, ...args].join(" ");
    throw new Error(`${command} failed: ${error}\n${stdout}${stderr}`, { cause: error });
  }
}

/** Like `execute`, but returns only the standard output. */
export async function run(
  cwd: string,
  program: string,
  args: readonly string[],
  env: Variables = {},
): Promise<string> {
  return (await execute(program, args, { cwd, env })).stdout;
}

/** Runs lines as a user types them into a shell. Stops at the first one that fails. */
export const runLines = (cwd: string, lines: string, env: Variables = {}): Promise<string> =>
  run(cwd, "sh", ["-ec", lines], env);

/** Returns the registry that this machine uses, for programs that do not read the user's `.npmrc`. */
export const readRegistry = async (): Promise<string> =>
  (await run(tmpdir(), "npm", ["config", "get", "registry"])).trim();

/** Starts a command that does not end by itself. Disposing of it kills the command and its children. */
export function startCommand(cwd: string, command: string, env: Variables): Disposable {
  const child = spawn("sh", ["-c", command], {
    cwd,
    env: { ...environment, ...FEW_REQUESTS, ...env },
    stdio: ["ignore", "ignore", "inherit"],
    detached: true,
  });
  return {
    [Symbol.dispose]() {
      const isRunning = child.exitCode === null && child.signalCode === null;
      if (isRunning) process.kill(-child.pid!, "SIGKILL");
    },
  };
}
