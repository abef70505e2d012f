// The core does not publish the names of its keys, so the build bundles this module from its source.
export * from "../../core/src/base/key-names.ts";
