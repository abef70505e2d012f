import type { Clock, Lease, Redlock } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { systemClock } from "../../../../../packages/core/src/runtime/clock.ts";
import { fenceKey, findScriptKind } from "../../../../../packages/core/test/scripts.ts";
import type { Harness } from "../harness/harness.ts";
import { Testbed } from "../harness/testbed.ts";
import { wrapped } from "../harness/wrapped-node.ts";

const DAY_MS = 86_400_000;
const FENCE = fenceKey("lock:a");

/** A wall clock that is off by so much. */
const offBy = (skewMs: number): Clock => ({
  ...systemClock,
  wallMs: () => systemClock.wallMs() + skewMs,
});

/** The quick tier runs these tests on ioredis, and the full tier on the other adapters. */
export function describeFencing(harness: Harness): void {
  describe(`fencing (${harness.title})`, () => {
    const bed = new Testbed(harness, 3);

    /** Every server answers, so no timeout has to be reached. */
    const patient = { fencing: true, nodeTimeoutMs: bed.ttlMs / 2 };

    const client = (clock = systemClock): Promise<Redlock> => bed.client({ ...patient, clock });

    const readToken = ({ fencingToken }: Lease): number => {
      expect(fencingToken).toBeTypeOf("number");
      return fencingToken as number;
    };

    const ask = (...command: string[]): Promise<unknown[]> =>
      Promise.all(bed.servers.map((server) => server.command(...(command as [string]))));

    const fences = async (): Promise<number[]> => (await ask("GET", FENCE)).map(Number);

    it("fencing tokens grow, are close to the servers' time, and take one command per node", async () => {
      const sent = new Map<string, number>();
      const count = (kind: string): number => sent.get(kind) ?? 0;
      const nodes = (await bed.connectedNodes()).map((node) =>
        wrapped(node, (send, command) => {
          const kind = findScriptKind(command) ?? "";
          sent.set(kind, count(kind) + 1);
          return send();
        }),
      );
      const redlock = bed.redlock(nodes, patient);
      const leases = 200;
      await (await redlock.acquire("a")).release();
      sent.clear();
      let last = 0;
      for (let turn = 0; turn < leases; turn++) {
        const lease = await redlock.acquire("a");
        expect(readToken(lease)).toBeGreaterThan(last);
        last = readToken(lease);
        await lease.release();
      }
      expect(Math.abs(last - Date.now() * 1_000)).toBeLessThan(5_000_000);
      expect(Math.max(...(await fences()))).toBe(last);
      // Over HTTP, late commands of earlier leases can cost an attempt.
      expect(count("acquire")).toBeLessThanOrEqual(leases * nodes.length * 1.05);
      // A second round in less than one of a hundred.
      expect(count("extend")).toBeLessThanOrEqual(leases * nodes.length * 0.01);
    });

    it("a fencing token is larger than an earlier one that is ahead of the clock, and reaches all servers", async () => {
      // Connected before, as the second clock may not catch up with the first one.
      const [ahead, usual] = [await client(offBy(8_000)), await client()];
      const predecessor = await ahead.acquire("a");
      await predecessor.release();
      const lease = await usual.acquire("a");
      expect(readToken(lease)).toBe(readToken(predecessor) + 1);
      await pollUntil("all servers have it", async () =>
        (await fences()).every((fence) => fence === readToken(lease)),
      );
      await lease.release();
    });

    it.each([
      ["years ahead", 3 * 365 * DAY_MS],
      ["years behind", -3 * 365 * DAY_MS],
      ["in the year 3000", 1_000 * 365 * DAY_MS],
    ])(
      "a fencing token follows the servers' time if the client's clock is %s",
      async (_, skewMs) => {
        const earlier = await (await client()).acquire("a");
        await earlier.release();
        const lease = await (await client(offBy(skewMs))).acquire("a");
        expect(readToken(lease)).toBeGreaterThan(readToken(earlier));
        expect(Math.abs(readToken(lease) - Date.now() * 1_000)).toBeLessThan(5_000_000);
        await lease.release();
        const later = await (await client()).acquire("a");
        expect(readToken(later)).toBeGreaterThan(readToken(lease));
        await later.release();
      },
    );

    it("fences are kept for a day longer than the lease, whatever ends it", async () => {
      const redlock = await client();
      const lease = await redlock.acquire("a");
      await pollUntil("all servers have granted", () => lease.votes.length === 3);
      await lease.extend(2 * bed.ttlMs);
      await lease.release();
      await redlock.forceRelease("a");
      await pollUntil("the fences' time is raised", async () =>
        ((await ask("PTTL", FENCE)) as number[]).every((ms) => ms > DAY_MS + bed.ttlMs),
      );
      expect(await fences()).toEqual(Array(3).fill(readToken(lease)));
      for (const ms of (await ask("PTTL", FENCE)) as number[]) {
        expect(ms).toBeLessThanOrEqual(DAY_MS + 2 * bed.ttlMs);
      }
    });

    it("a server that lost its data gets the fence back with the keys", async () => {
      const lease = await (await client()).acquire("a");
      await pollUntil("all servers have granted", () => lease.votes.length === 3);
      await bed.servers[2]!.command("FLUSHALL");
      await lease.extend();
      await pollUntil("it has fence and key", async () => {
        const [fence, key] = await Promise.all([fences(), ask("GET", "lock:a")]);
        return fence[2] === readToken(lease) && key[2] === lease.token;
      });
      await lease.release();
    });

    it("several resources are locked with one token above all of theirs", async () => {
      const [ahead, usual] = [await client(offBy(8_000)), await client()];
      const behind = await client(offBy(-3_000));
      const predecessor = await ahead.acquire("a");
      await predecessor.release();
      const lease = await usual.acquire(["b", "a", "c"]);
      expect(readToken(lease)).toBe(readToken(predecessor) + 1);
      await lease.release();
      const later = await behind.acquire("c");
      expect(readToken(later)).toBe(readToken(predecessor) + 2);
      await later.release();
    });
  });
}
