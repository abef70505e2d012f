import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, inject, it } from "vitest";
import { readDocument } from "../../src/documents.ts";
import { WITHOUT_BUILDS } from "../../src/package-managers.ts";
import { useProjects } from "../../src/projects.ts";
import { repository } from "../../src/repository.ts";
import { execute, run } from "../../src/run.ts";

// Runs the programs of nestjs/packages beside the newest versions of packages that wrap, mark or mock decorated methods.

const archive = inject("archive");
const { createFolder } = useProjects();

const VERSIONS = [
  { nest: 11, schedule: 6 },
  { nest: 12, schedule: 12 },
];

describe.each(VERSIONS)("Nest $nest", ({ nest, schedule }) => {
  let project: string;
  const start = (...args: string[]) => run(project, process.execPath, args);

  beforeAll(async () => {
    project = createFolder();
    cpSync(join(repository, "tests/install/nestjs/packages"), project, { recursive: true });
    writeFileSync(join(project, "package.json"), "{}");
    writeFileSync(join(project, "pnpm-workspace.yaml"), WITHOUT_BUILDS);
    await run(project, "pnpm", [
      "add",
      archive,
      ...["common", "core", "platform-express"].map((name) => `@nestjs/${name}@${nest}`),
      ...[`@nestjs/schedule@${schedule}`, "reflect-metadata", "rxjs@7", "@sentry/nestjs"],
      ...["@dataui/crud", "class-transformer", "class-validator"],
      ...["@suites/unit", "@suites/di.nestjs", "@suites/doubles.jest", "jest"],
    ]);
  });

  it.each(["cjs", "esm"])(
    "in %s, a job runs under Sentry's SDK, which reports each of its errors once",
    async (type) => {
      const result = JSON.parse(await start("sentry-jobs.mjs", type));
      expect(result.isWrapped, "whether the SDK has wrapped a plain @Cron method").toBe(true);
      expect(result.thrown.length).toBeGreaterThanOrEqual(3);
      // The plain job runs on both instances.
      expect(result.plainRuns).toBeGreaterThan(result.thrown.length);
      expect(result.reported).toEqual(result.thrown);
    },
  );

  it("Sentry's automatic monitor gets a success for a failed run, but the advised one does not", async () => {
    expect(JSON.parse(await start("sentry-monitors.mjs", "cjs"))).toEqual({
      automatic: ["error", "ok"],
      advised: ["error"],
    });
  });

  it("@Override() of @dataui/crud above @Locked replaces the default route", async () => {
    expect(await start("crud.mjs", "cjs")).toBe("the override, under the lock orders\n");
  });

  it("with the guide's advice, Suites builds a class with a job", async () => {
    const [advice] = /(?<=`)\.mock\(Redlock\)[^`]+/.exec(readDocument("docs/guides/nestjs.md"))!;
    const spec = readFileSync(join(project, "suites.spec.cjs"), "utf8");
    expect(spec.replace(/\n +/g, "")).toContain(advice);
    const jest = ["--experimental-vm-modules", "node_modules/jest/bin/jest.js"];
    const { stderr } = await execute(process.execPath, jest, { cwd: project });
    expect(stderr).toMatch(/Tests: +1 passed/);
  });
});
