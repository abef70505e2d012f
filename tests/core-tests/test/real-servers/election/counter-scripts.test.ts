import { type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe } from "vitest";
import { otherServers } from "../../differential/servers.ts";
import { testCounterElection } from "../../memory/lua/counter-election-cases.ts";

describe.each([
  { server: "the machine's own server", options: {} },
  ...otherServers().map(({ server, program }) => ({ server, options: { program } })),
])("an office on $server", ({ options }) => {
  let pool: ServerPool;

  beforeAll(async () => {
    pool = await startServers(1, options);
  });
  beforeEach(() => pool.servers[0]!.flush());
  afterAll(() => pool.stop());

  testCounterElection((...command) => pool.servers[0]!.command(...command));
});
