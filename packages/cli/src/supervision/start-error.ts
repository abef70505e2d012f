import { existsSync } from "node:fs";
import { EXIT_CODES } from "../errors/exit-codes.ts";
import { ExitError } from "../errors/exit-error.ts";

/**
 * On Windows, Node does not find `npm`, which is a batch file, and refuses `npm.cmd` with EINVAL. Only a shell can
 * start such a file. The user has to ask for that shell, because it interprets the arguments.
 */
const BATCH_FILE_ADVICE = "For a .cmd or .bat file, such as npm, write -- cmd /c …";

/** Says why a program could not be started, with the exit code that a shell would give. */
export function startError(
  program: string,
  { code, message }: NodeJS.ErrnoException,
  platform: NodeJS.Platform,
): ExitError {
  const isWindows = platform === "win32";
  if (code === "ENOENT") {
    const reason = isWindows ? `command not found. ${BATCH_FILE_ADVICE}` : describeMissing(program);
    return new ExitError(EXIT_CODES.notFound, `${program}: ${reason}`);
  }
  const reason = isWindows && code === "EINVAL" ? `${message}. ${BATCH_FILE_ADVICE}` : message;
  return new ExitError(EXIT_CODES.notExecutable, `${program} cannot be executed: ${reason}`);
}

function describeMissing(program: string): string {
  if (program.includes("/") && existsSync(program))
    return "its interpreter was not found: check its #! line, also for a Windows line end";
  return /[ =|;&]/.test(program)
    ? "command not found. For a line of shell, write -- sh -c '…'"
    : "command not found";
}
