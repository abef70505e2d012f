import "../../../tests/test-servers/src/processes/register-loader.mjs";

await import("./demo.ts");
