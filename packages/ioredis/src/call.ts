import type { Command } from "@redlatch/core";
import type { Driver } from "./client.ts";

const lowerCase = new Map<string, string>();

/**
 * Sends a command. Older versions of ioredis find its keys only by its lower-case name. That string is cached, because
 * ioredis looks it up in several tables, and a new string has to be hashed for that.
 */
export function call(driver: Driver, [name, ...args]: Command): Promise<unknown> {
  const cached = lowerCase.getOrInsertComputed(name, () => name.toLowerCase());
  return driver.call(cached, ...args);
}
