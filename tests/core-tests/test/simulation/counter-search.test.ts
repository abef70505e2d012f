import { describe, expect, it } from "vitest";
import { type Course, PERIOD_MS, RULES, type Rules, runCourse } from "./counter-search.ts";
import { TERM_MS } from "./counter-world.ts";

const SEEDS = Array.from({ length: 150 }, (_, index) => index + 1);

async function expectOneLeader(rules: Rules, emptyMs: number): Promise<void> {
  let leaders = 0;
  for (const seed of SEEDS) {
    const course = await runCourse(seed, rules);
    leaders += course.terms.length;
    expect(course, `seed ${seed}`).toMatchObject({ overlaps: [], leaders: 1 });
    expect(course.emptyMs, `seed ${seed}`).toBeLessThan(emptyMs);
    expect(isRising(course), `terms of seed ${seed}`).toBe(true);
  }
  expect(leaders).toBeGreaterThan(SEEDS.length);
}

const isRising = ({ terms }: Course): boolean =>
  terms.every((term, index) => index === 0 || term > (terms[index - 1] as number));

/** What is found first with some rules switched off. */
async function find(changed: Partial<Rules>, isFault: (course: Course) => boolean) {
  for (const seed of SEEDS) {
    const course = await runCourse(seed, { ...RULES, ...changed });
    if (isFault(course)) return course;
  }
  return undefined;
}

it("at most one process leads under all faults, through failovers to any earlier state, and soon one does", async () => {
  // What is left of a term, the office delay and the time until somebody asks.
  await expectOneLeader(RULES, 2 * TERM_MS + 2 * PERIOD_MS);
});

it("at most one process leads under all faults on a single Redis, where nobody has to wait to take office", async () => {
  const rules = { ...RULES, hasReplica: false, options: { officeDelayMs: 0 } };
  await expectOneLeader(rules, TERM_MS + 2 * PERIOD_MS);
});

describe("two leaders after a failover", () => {
  const without = (lua: string, rule: string, instead = ""): string => {
    expect(lua.split(rule)).toHaveLength(2);
    return lua.replace(rule, instead);
  };
  const anonymous = without(RULES.ask, " and redis.call('HGET', key, 'id') == id");
  const overlaps = (course: Course): boolean => course.overlaps.length > 0;
  const isForGood = (course: Course): boolean => course.leaders > 1;

  it("two processes lead at once after a failover without the office delay", async () => {
    expect(await find({ options: { officeDelayMs: 0 } }, overlaps)).toBeDefined();
  });

  it("two processes lead at once after a failover with half of the office delay", async () => {
    expect(await find({ options: { officeDelayMs: TERM_MS / 2 } }, overlaps)).toBeDefined();
  });

  it("two processes lead at once after a failover without identity, and for good", async () => {
    expect(await find({ ask: anonymous }, isForGood)).toBeDefined();
  });

  it("two processes lead at once after a failover with the published pattern, which has neither, and for good", async () => {
    const ask = without(anonymous, "count > lastCount", "count >= lastCount");
    expect(await find({ ask, options: { officeDelayMs: 0 } }, isForGood)).toBeDefined();
  });
});
