// The packages of a version, for tests in which one process has two versions.
export * from "@redlatch/core";
export { ioredisNode } from "@redlatch/ioredis";
export { nodeRedisNode } from "@redlatch/redis";
export * from "@redlatch/reentrant";
