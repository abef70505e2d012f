import { registerHooks } from "node:module";
import { load } from "../../tests/test-servers/src/processes/typescript-loader.mjs";

// Without the hook `resolve`, @redlatch/core and the adapters are the built packages, which users run.
registerHooks({ load });
