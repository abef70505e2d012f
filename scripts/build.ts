import { Failure, main, run } from "./command.ts";
import { inRepository, root } from "./repository.mjs";
import { isTurboTask, isWorkspaceInstalled } from "./tools.ts";

// The root is both the workspace and the package `redlatch`. `pnpm build` builds the workspace, and passes its arguments
// to turbo. npm and turbo run this script to build only the package.

function buildWorkspace(): Promise<number> {
  if (!isWorkspaceInstalled()) {
    throw new Failure("The workspace is not fully installed. Run `pnpm install` first.");
  }
  const quiet = ["--output-logs=errors-only", "--no-update-notifier"];
  const turbo = inRepository("node_modules/turbo/bin/turbo");
  const args = [turbo, "run", "build", ...quiet, ...process.argv.slice(2)];
  return run(process.execPath, args, { cwd: root });
}

const isPnpm = process.env["npm_config_user_agent"]?.startsWith("pnpm");

if (isPnpm && !isTurboTask()) await main(buildWorkspace);
else await import("./prepare.mjs");
