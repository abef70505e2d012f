import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, inject, it } from "vitest";
import { useProjects } from "../../src/projects.ts";
import { repository } from "../../src/repository.ts";
import { run } from "../../src/run.ts";

// RedlockModule's import order check reads internals, and is silent if they change. So these tests install the newest
// packages of each version, without a lockfile.

const archive = inject("archive");
const { server, createFolder } = useProjects();

interface Jobs {
  readonly done: number;
  readonly failed: number;
}

/** What nestjs/queues/main.mjs says of a layout. After a refusal, `jobs` are those of a user who follows its advice. */
interface Result {
  readonly name: string;
  readonly jobs: Jobs;
  readonly refusal?: string;
  readonly jobsWithoutCheck?: Jobs;
}

const BOTH = ["@nestjs/bullmq", "@nestjs/bull"];

const VERSIONS = [
  // This version of @nestjs/bullmq stops its workers in another module than later ones.
  { nest: "10", queues: "10.1", bullmq: "5", libraries: ["@nestjs/bullmq"] },
  { nest: "10", queues: "10", bullmq: "5", libraries: BOTH },
  { nest: "11", queues: "11", bullmq: "5", libraries: BOTH },
  { nest: "12", queues: "12", bullmq: "6", libraries: BOTH },
];

const latest = await run(repository, "npm", ["view", "@nestjs/core", "version", "--prefer-online"]);
if (!VERSIONS.some(({ nest }) => latest.startsWith(`${nest}.`))) {
  VERSIONS.push({ nest: "latest", queues: "latest", bullmq: "latest", libraries: BOTH });
}

describe.each(VERSIONS)(
  "Nest $nest, queue modules $queues",
  ({ nest, queues, bullmq, libraries }) => {
    let project: string;

    beforeAll(async () => {
      project = createFolder();
      cpSync(join(repository, "tests/install/nestjs/queues"), project, { recursive: true });
      writeFileSync(join(project, "package.json"), "{}");
      await run(project, "pnpm", [
        "add",
        archive,
        ...[`@nestjs/common@${nest}`, `@nestjs/core@${nest}`, "reflect-metadata", "rxjs@7"],
        ...BOTH.map((library) => `${library}@${queues}`),
        ...["bull", `bullmq@${bullmq}`, "ioredis"],
      ]);
    });

    it.each(libraries)(
      "with %s, exactly the imports that would fail jobs are refused, and the error's advice fixes them",
      async (library) => {
        const env = { REDIS_URL: server().url };
        const results: Result[] = JSON.parse(
          await run(project, process.execPath, ["main.mjs", library], env),
        );
        const refused = results.filter(({ refusal }) => refusal);
        expect(results.filter(({ jobs }) => jobs.failed > 0 || jobs.done === 0)).toEqual([]);
        expect(refused.filter(({ jobsWithoutCheck }) => jobsWithoutCheck!.failed === 0)).toEqual(
          [],
        );
        expect(refused.length).toBeGreaterThan(0);
        expect(refused.length).toBeLessThan(results.length);
      },
    );
  },
);
