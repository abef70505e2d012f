// The core of a version, for tests that run several versions in one process on a virtual clock.
export * from "@redlatch/core";
