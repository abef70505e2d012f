// Like the loader in test-servers. But here @redlatch/core and the adapters are the built packages, because users run
// those.
export { load } from "../../tests/test-servers/src/processes/typescript-loader.mjs";
