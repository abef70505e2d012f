import { type MemoryNode, memoryNode } from "@redlatch/testing";
import { beforeAll, beforeEach } from "vitest";
import { type RunScript, startLua54 } from "../../lua-54/lua-54.ts";
import { testFenceCheck } from "./check-fence-cases.ts";

// The check uses patterns, which the Lua of a memory node lacks. So Lua 5.4 runs it on that node's keys.
let runScript: RunScript;
let node: MemoryNode;

beforeAll(async () => {
  runScript = await startLua54("integers");
});
beforeEach(() => {
  node = memoryNode();
});

function evaluate([script = "", keyCount, ...args]: string[]) {
  const keys = args.splice(0, Number(keyCount));
  try {
    return runScript(script, keys, args, (command) => node.execute(command));
  } catch (error) {
    // Unlike Redis, this Lua adds `ERR` even if an error begins with it.
    throw new Error((error as Error).message.replace(/^ERR ERR /, "ERR "));
  }
}

testFenceCheck(async (name, ...args) =>
  name === "EVAL" ? evaluate(args) : node.execute([name, ...args]),
);
