import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Redlock, runScheduled } from "@redlatch/core";
import { editText } from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import express from "express";
import { describe, expect, it, onTestFinished } from "vitest";
import { readSection } from "../procedures/manual.ts";
import { deliverRuns, type ReadRun, readRunByRow } from "./deliver-runs.ts";
import { createCallback } from "./scheduler-table.ts";

// These tests imitate the schedulers. The real Deno.cron, Bun.cron and workerd run in tests/runtimes.

const GUIDE = readSection("guides/scheduled-jobs.md", "Other schedulers");

const deliver = (readRun: ReadRun, ...times: string[]) =>
  deliverRuns(times.map((time) => [time, readRun]));

describe.each(["Cloudflare Workers", "Vercel Cron", "Deno.cron", "Nitro"])(
  "with the guide's row for %s",
  (scheduler) => {
    const readRun = readRunByRow(scheduler);

    it.each([
      ["21:15:04", "21:15:59"],
      ["08:05:25", "08:05:35"],
      ["08:05:00", "08:05:33"],
    ])("a run that starts at %s and at %s happens once", async (first, second) => {
      expect(await deliver(readRun, first, second)).toEqual([first]);
    });

    it("starts in two minutes are two runs, however close they are", async () => {
      expect(await deliver(readRun, "08:05:40", "08:06:10")).toEqual(["08:05:40", "08:06:10"]);
    });
  },
);

it("with the guide's row for Bun.cron, a run happens once if it starts early, or less than 30 seconds late", async () => {
  expect(readSection("guides/scheduled-jobs.md", "Runs that repeat")).toContain(
    "at least 30 seconds late",
  );
  const times = ["08:05:00", "08:05:59.998", "08:06:00.020", "08:06:29", "08:06:30"];
  const ran = await deliver(readRunByRow("Bun.cron"), ...times);
  expect(ran).toEqual(["08:05:00", "08:05:59.998", "08:06:30"]);
});

it("control: rounding down skips a run of Bun.cron that starts early", async () => {
  const ran = await deliver(readRunByRow("Deno.cron"), "08:05:00", "08:05:59.998");
  expect(ran).toEqual(["08:05:00"]);
});

it("with the guide's date, a daily run that starts twice within an hour happens once", async () => {
  const [, date] = /pass the date instead, `(.+?)`/.exec(GUIDE)!;
  const readRun = new Function(`return ${date}`) as ReadRun;
  expect(await deliver(readRun, "08:00:10", "08:59:50")).toEqual(["08:00:10"]);
});

const DUE_TIMES = ["2027-01-01T08:05:00Z", "2027-01-01T08:05:00Z", "2027-01-01T08:06:00Z"];

function createHandler(scheduler: string) {
  const redlock = new Redlock([memoryNode()]);
  onTestFinished(() => redlock.close());
  return createCallback(scheduler, (run) => runScheduled(redlock, "job", run, () => {}));
}

const [, PAYLOAD = ""] = /payload to `(.+?)`/.exec(GUIDE) ?? [];

it.each([
  ["EventBridge rule", (time: string) => ({ "detail-type": "Scheduled Event", time })],
  [
    "EventBridge Scheduler",
    (time: string) => JSON.parse(editText(PAYLOAD, ["<aws.scheduler.scheduled-time>", time])),
  ],
])("with the guide's row for %s, an event that arrives twice runs once", async (name, toEvent) => {
  const handler = createHandler(name);
  const ran: boolean[] = [];
  for (const time of DUE_TIMES) ran.push((await handler(toEvent(time))).ran);
  expect(ran).toEqual([true, false, true]);
});

it("with the guide's row for Google Cloud Scheduler, a repeated request runs once, and one without a time throws", async () => {
  const handler = createHandler("Google Cloud Scheduler");
  const app = express().use((request, response) =>
    handler(request, response).then(
      ({ ran }) => response.json(ran),
      (error) => response.json(error.name),
    ),
  );
  const server = app.listen(0, "127.0.0.1");
  onTestFinished(() => server[Symbol.asyncDispose]());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const send = async (headers: Record<string, string>) => (await fetch(url, { headers })).json();
  const ran: unknown[] = [];
  for (const time of DUE_TIMES) ran.push(await send({ "x-cloudscheduler-scheduletime": time }));
  expect(ran).toEqual([true, false, true]);
  expect(await send({})).toBe("TypeError");
});
