import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished, vi } from "vitest";
import { chooseOptions, nameRow, ROWS, readOutcome } from "../../memory/fault-table/calls.ts";
import { STALL_MS } from "../../memory/fault-table/faults.ts";
import { findCell } from "../../memory/fault-table/outcomes.ts";
import { connect } from "../harness/ioredis.ts";

/** A counter election takes 20 seconds to lead, in which the handles of other rows would expire. */
const rows = ROWS.filter(({ api }) => api !== "CounterElection.run");

it("every call has the outcome of the table of faults if a real server stalls", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const pool = await startServers(1);
  const server = pool.servers[0]!;
  const connections = rows.map(() => connect(server.url, "server"));
  const redlocks = rows.map(
    (row, index) =>
      new Redlock([connections[index]!.node], { ...chooseOptions(row), keyPrefix: `${index}:` }),
  );
  onTestFinished(async () => {
    await Promise.all(redlocks.map((redlock) => redlock.close()));
    for (const connection of connections) connection.close();
    await pool.stop();
    warn.mockRestore();
  });
  const calls = await Promise.all(
    rows.map(async (row, index) => {
      const { node } = connections[index]!;
      const redlock = redlocks[index]!;
      await redlock.inspect("earlier");
      return row.prepare({ redlock, node, name: `row ${index}`, sleep });
    }),
  );

  await server.hang();
  const resumed = sleep(STALL_MS).then(() => server.resume());
  const outcomes = await Promise.all(calls.map(readOutcome));
  await resumed;

  expect(rows.map((row, index) => `${nameRow(row)}: ${outcomes[index]}`)).toEqual(
    rows.map((row) => `${nameRow(row)}: ${findCell(row.outcomes, "stall", 1).outcome}`),
  );
}, 120_000);
