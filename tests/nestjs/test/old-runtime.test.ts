import { Locked, RedlockModule } from "@redlatch/nestjs";
import { LockedCron } from "@redlatch/nestjs/schedule";
import { expect, it } from "vitest";

/** Calls `use` without the method that Node.js 24 lacks. */
function useOnOldRuntime(use: () => unknown): void {
  const method = Object.getOwnPropertyDescriptor(Map.prototype, "getOrInsertComputed")!;
  Reflect.deleteProperty(Map.prototype, "getOrInsertComputed");
  try {
    use();
  } finally {
    Object.defineProperty(Map.prototype, "getOrInsertComputed", method);
  }
}

it.each<[string, () => unknown]>([
  ["forRoot", () => RedlockModule.forRoot({ nodes: [] })],
  ["forRootAsync", () => RedlockModule.forRootAsync({ useFactory: () => ({ nodes: [] }) })],
  ["@Locked", () => Locked("a")],
  ["@LockedCron", () => LockedCron("* * * * *", { name: "a" })],
])("on an old runtime, %s asks for Node.js 26", (_, use) => {
  expect(() => useOnOldRuntime(use)).toThrow("Redlatch needs Node.js 26");
});
