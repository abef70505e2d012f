import { defineNode } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

it.each([
  ["Upstash", "ERR Error running script: @user_script:9: "],
  ["Redis 6", "ERR Error running script (call to f_0123): @user_script:9: "],
])("a key of another type gets its advice in the words of %s, too", async (_, prefix) => {
  const deployment = new Deployment(1);
  const error = new Error(
    `${prefix}WRONGTYPE Operation against a key holding the wrong kind of value`,
  );
  const redlock = deployment.redlock({}, ({ name }) =>
    defineNode(name, () => Promise.reject(error)),
  );
  await expect(deployment.run(redlock.tryAcquire("cart"))).rejects.toThrow(
    "choose another name or key prefix",
  );
});
