// The packages of a version that take a `Redlock`, for tests in which two versions share one.
export * from "@redlatch/core";
export * from "@redlatch/reentrant";
