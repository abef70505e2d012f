import { describe, it } from "vitest";
import { startServer } from "./start-server.ts";
import { type Held, subjects } from "./subjects.ts";

const releases: Record<string, (held: Held) => PromiseLike<unknown>> = {
  "the first release on a server": (held) => held.release(),
  "the release of another process' lock": (held) => held.copy().release(),
  "a release during an extension": (held) => Promise.allSettled([held.extend(), held.release()]),
};

describe.concurrent.each(subjects)("$name", ({ ours }) => {
  it.for(Object.entries(releases))("`quit` does not overtake %s", async ([, release], test) => {
    const { server, client } = await startServer(test);
    const held = await ours([client], 60_000)("a");
    await Promise.all([release(held), client.quit()]);
    test.expect(await server.command("KEYS", "*")).toEqual([]);
  });

  it("a lock and its release take two commands", async (test) => {
    const { server, client } = await startServer(test);
    const acquire = ours([client], 60_000);
    await (await acquire("a")).release();
    await server.command("CONFIG", "RESETSTAT");
    await (await acquire("a")).release();
    const counts = (await client.info("commandstats")).matchAll(/cmdstat_eval\w*:calls=(\d+)/g);
    const commands = [...counts].reduce((sum, [, calls]) => sum + Number(calls), 0);
    test.expect(commands).toBe(2);
  });
});
