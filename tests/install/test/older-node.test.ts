import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { copyRepository } from "../src/repository.ts";
import { runLines } from "../src/run.ts";

// These tests only imitate Node 20: they replace its version, and turn off TypeScript.

const AS_NODE_20 = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'20.20.2'})`;

const copy = mkdtempSync(join(tmpdir(), "redlatch-older-node-"));

beforeAll(() => copyRepository(copy));
afterAll(() => rmSync(copy, { recursive: true, force: true }));

it.each(["npm run demo", "npm test"])(
  "on an older Node, `%s` says which version to install",
  async (command) => {
    // npm passes these options to the script, and does not use them itself.
    const env = { npm_config_node_options: `--no-strip-types --import=${AS_NODE_20}` };
    await expect(runLines(copy, command, env)).rejects.toThrow(
      "Redlatch needs Node.js 26 or newer, but this is Node.js 20.20.2. Install it from",
    );
  },
);
