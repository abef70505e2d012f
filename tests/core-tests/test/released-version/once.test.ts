import { describe, expect, it } from "vitest";
import { useDeployment } from "./deployment.ts";
import { bothOrders, withNewest } from "./releases.ts";

const { start, servers, untilSubscribed } = useDeployment();

const KEEP = { keepMs: 120_000 };

/** The keys of `once(redlock, "token", …)` in version 3 of the format. */
const LOCK_KEY = "lock:once:token";
const RECORD_KEY = `result-00gd0:${LOCK_KEY}`;

/** A record is `<fencing token> <tail ms> <payload>`. The payload of a tombstone is empty. */
const RESULT = /^\d+ \d+ \{.*\}$/;
const TOMBSTONE = /^\d+ \d+ $/;

const readRecord = async (index: number) => servers()[index]!.command("GET", RECORD_KEY);

/** A call ends when a majority has answered, so the last server may get the record later. */
async function untilAllHave(record: RegExp): Promise<void> {
  for (const index of servers().keys()) await expect.poll(() => readRecord(index)).toMatch(record);
}

/** Shortens the record's TTL on each server, as if that much time had passed. */
async function ageRecords(elapsedMs: number): Promise<void> {
  for (const server of servers()) {
    const ttlMs = Number(await server.command("PTTL", RECORD_KEY));
    await server.command("PEXPIRE", RECORD_KEY, String(ttlMs - elapsedMs));
  }
}

describe.each(bothOrders(withNewest("added-once")))("first %s, then %s", (first, second) => {
  it("the results of a process that has ended are read by the other version", async () => {
    const [runner, reader] = [start(first), start(second)];
    const values = [{ text: "a line\nand 🔒", list: [1.5, null] }, "", 0, false, null];
    for (const [index, value] of values.entries()) {
      expect(await runner.ask("once", `key ${index}`, KEEP, value)).toEqual({ ran: true, value });
    }
    expect(await runner.ask("once", "nothing", KEEP)).toEqual({ ran: true });
    runner.end();

    for (const [index, value] of values.entries()) {
      expect(await reader.ask("once", `key ${index}`, KEEP, "new")).toEqual({ ran: false, value });
    }
    expect(await reader.ask("once", "nothing", KEEP, "new")).toEqual({ ran: false });
  });

  it("the other version waits for running work, and gets its value", async () => {
    const [runner, waiter] = [start(first), start(second)];
    await runner.ask("startOnce", "token", KEEP);
    await expect(waiter.ask("forget", "token", { waitMs: 0 })).rejects.toThrow("RESOURCE_HELD");
    const waited = waiter.ask("once", "token", KEEP, "new");
    await untilSubscribed("token");
    expect(await runner.ask("finishOnce", "old")).toEqual({ ran: true, value: "old" });
    expect(await waited).toEqual({ ran: false, value: "old" });
  });

  it("the other version compares the stored fingerprint", async () => {
    const [runner, reader] = [start(first), start(second)];
    await runner.ask("once", "charge", { ...KEEP, fingerprint: "12 EUR" }, "paid");
    const ask = (fingerprint?: string) => reader.ask("once", "charge", { ...KEEP, fingerprint });
    expect(await ask("12 EUR")).toEqual({ ran: false, value: "paid" });
    await expect(ask("13 EUR")).rejects.toThrow("FINGERPRINT_MISMATCH");
    await expect(ask()).rejects.toThrow("FINGERPRINT_MISMATCH");
  });

  it("the other version runs the work after keepMs, although the record is still there", async () => {
    const [runner, reader] = [start(first), start(second)];
    // A record outlives its result for as long as the record that it has replaced: here a tombstone, for a day.
    await runner.ask("forget", "token");
    await untilAllHave(TOMBSTONE);
    await runner.ask("once", "token", { keepMs: 10 }, "old");
    await untilAllHave(RESULT);
    // A slow reply makes a result look younger. This allows for that, but stays below a record's usual tail of 5 s.
    await ageRecords(3_000);
    expect(await servers()[0]!.command("PTTL", RECORD_KEY)).toBeGreaterThan(KEEP.keepMs);
    expect(await reader.ask("once", "token", KEEP, "new")).toEqual({ ran: true, value: "new" });
  });

  it("a result that only one server of a majority has is stored again by the other version", async () => {
    const [runner, reader] = [start(first), start(second)];
    await runner.ask("once", "token", KEEP, "old");
    await untilAllHave(RESULT);
    await servers()[1]!.command("DEL", RECORD_KEY);
    await servers()[2]!.kill();

    expect(await reader.ask("once", "token", KEEP, "new")).toEqual({ ran: false, value: "old" });
    expect(await readRecord(1)).toMatch(RESULT);
    expect(await runner.ask("once", "token", KEEP, "new")).toEqual({ ran: false, value: "old" });
  });

  it("the other version forgets a result, and both get the next one", async () => {
    const [one, two] = [start(first), start(second)];
    await one.ask("once", "token", KEEP, "old");
    await two.ask("forget", "token");
    expect(await one.ask("once", "token", KEEP, "new")).toEqual({ ran: true, value: "new" });
    expect(await two.ask("once", "token", KEEP, "newer")).toEqual({ ran: false, value: "new" });
  });

  it("a tombstone hides the value on a server that has missed `forget`, also from the other version", async () => {
    const [forgetter, reader] = [start(first), start(second)];
    await forgetter.ask("once", "token", KEEP, "revoked");
    await untilAllHave(RESULT);
    const revoked = String(await readRecord(0));
    await forgetter.ask("forget", "token");
    await untilAllHave(TOMBSTONE);
    forgetter.end();
    // The only majority that is left has the value on one server, and the tombstone on the other.
    await servers()[0]!.command("SET", RECORD_KEY, revoked, "PX", String(KEEP.keepMs));
    await servers()[2]!.kill();

    expect(await reader.ask("once", "token", KEEP, "new")).toEqual({ ran: true, value: "new" });
  });
});
