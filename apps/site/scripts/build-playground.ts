import { main, run } from "../../../scripts/command.ts";
import { inRepository } from "../../../scripts/repository.mjs";
import { isTurboTask } from "../../../scripts/tools.ts";

// The website contains the built playground. If turbo has started this script, it has already built the playground.

if (!isTurboTask()) {
  await main(() =>
    run(process.execPath, ["--run", "build"], { cwd: inRepository("apps/playground") }),
  );
}
