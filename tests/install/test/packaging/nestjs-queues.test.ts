import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, inject, it } from "vitest";
import { WITHOUT_BUILDS } from "../../src/package-managers.ts";
import { useProjects } from "../../src/projects.ts";
import { repository } from "../../src/repository.ts";
import { run } from "../../src/run.ts";

// RedlockModule's order checks read internals, and are silent if they change. So these tests install the newest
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
  readonly logged: readonly string[];
  readonly jobs: Jobs;
  readonly refusal?: string;
  readonly jobsWithoutCheck?: Jobs;
}

/** What nestjs/queues/injections.mjs says of a layout. `fixed` is the result of following a logged error's advice. */
interface InjectionResult extends Result {
  readonly kind: "late queue" | "early queue" | "late registrar";
  readonly fixed?: Pick<Result, "logged" | "jobs"> & { readonly keepsDatabaseOpen: boolean };
}

const isHarmless = ({ logged, jobs }: Pick<Result, "logged" | "jobs">) =>
  logged.length === 0 && jobs.failed === 0 && jobs.done > 0;

const BOTH = ["@nestjs/bullmq", "@nestjs/bull"];

const VERSIONS = [
  // This version of @nestjs/bullmq stops its workers in another module than later ones.
  { nest: "10", queues: "10.1", bullmq: "5", libraries: ["@nestjs/bullmq"] },
  { nest: "10", queues: "10", bullmq: "5", libraries: BOTH },
  { nest: "11", queues: "11", bullmq: "5", libraries: BOTH },
  // This is the last version that orders modules only by their imports.
  { nest: "12.7", queues: "12.0.0", bullmq: "6", libraries: BOTH },
  // Later versions of @nestjs/bullmq stop their workers in onModuleDestroy, so they need no check.
  { nest: "12", queues: "12.0.0", bullmq: "6", libraries: ["@nestjs/bullmq"] },
  { nest: "12", queues: "12", bullmq: "6", libraries: BOTH },
];

const latest = await run(repository, "npm", ["view", "@nestjs/core", "version", "--prefer-online"]);
if (!VERSIONS.some(({ nest }) => latest.startsWith(`${nest}.`))) {
  VERSIONS.push({ nest: "latest", queues: "latest", bullmq: "latest", libraries: BOTH });
}

describe.each(VERSIONS)(
  "Nest $nest, queue modules $queues",
  ({ nest, queues, bullmq, libraries }) => {
    const followsInjections = nest === "12" || nest === "latest";
    const needsCheck = (library: string) =>
      library === "@nestjs/bull" || (queues !== "12" && queues !== "latest");
    let project: string;

    async function runProgram<Output>(...args: string[]): Promise<Output> {
      return JSON.parse(await run(project, process.execPath, args, { REDIS_URL: server().url }));
    }

    beforeAll(async () => {
      project = createFolder();
      cpSync(join(repository, "tests/install/nestjs/queues"), project, { recursive: true });
      writeFileSync(join(project, "package.json"), "{}");
      writeFileSync(join(project, "pnpm-workspace.yaml"), WITHOUT_BUILDS);
      await run(project, "pnpm", [
        "add",
        archive,
        ...[`@nestjs/common@${nest}`, `@nestjs/core@${nest}`, "reflect-metadata", "rxjs@7"],
        ...(followsInjections ? ["microservices", "platform-express", "testing"] : []).map(
          (name) => `@nestjs/${name}@${nest}`,
        ),
        ...BOTH.map((library) => `${library}@${queues}`),
        ...["bull", `bullmq@${bullmq}`, "ioredis"],
      ]);
    });

    it.each(libraries)(
      "with %s, exactly the imports that would fail jobs are refused, and the error's advice fixes them",
      async (library) => {
        const results = await runProgram<Result[]>("main.mjs", library);
        const refused = results.filter(({ refusal }) => refusal);
        expect(results.filter((result) => !isHarmless(result))).toEqual([]);
        expect(refused.filter(({ jobsWithoutCheck }) => jobsWithoutCheck!.failed === 0)).toEqual(
          [],
        );
        expect(refused.length > 0).toBe(needsCheck(library));
        expect(refused.length).toBeLessThan(results.length);
      },
    );

    it.each(libraries)(
      "with %s, exactly the injections that fail jobs log one error, and the error's advice fixes them",
      async (library) => {
        const isBull = library === "@nestjs/bull";
        const flags = !isBull && nest !== "10" ? ["--registrar"] : [];
        const results = await runProgram<InjectionResult[]>("injections.mjs", library, ...flags);
        const lateKind = isBull ? "late queue" : "late registrar";
        for (const result of results) {
          const description = JSON.stringify(result);
          if (followsInjections && needsCheck(library) && result.kind === lateKind) {
            expect(result.refusal, description).toBeUndefined();
            expect(result.logged, description).toEqual([
              expect.stringMatching(/^RedlockModule will shut down before the workers/),
            ]);
            expect(result.jobs.failed, description).toBeGreaterThan(0);
            expect(isHarmless(result.fixed!), description).toBe(true);
            expect(result.fixed!.keepsDatabaseOpen, description).toBe(true);
          } else {
            expect(isHarmless(result), description).toBe(true);
          }
        }
      },
    );

    // The guide says that no order keeps the database open on Nest 10.
    if (nest !== "10") {
      it("the guide's order keeps the database open for running work, and other orders close it", async () => {
        expect(await runProgram("database.mjs")).toEqual({
          advised: true,
          afterRedlockModule: false,
          afterLockingModule: !followsInjections,
          usesLocks: !followsInjections,
          injectsFromLockingModule: !followsInjections,
          globalRootUsesLocks: !followsInjections,
          globalRootImportsLockingModule: true,
          inDynamicRoot: false,
          inDynamicModule: false,
          locksFirstInDynamicRoot: false,
          lockingModuleInDynamicRoot: !followsInjections,
        });
      });
    }

    if (nest !== "10" && needsCheck("@nestjs/bullmq")) {
      it("the advice of a refusal keeps the database open, also if the root module is dynamic", async () => {
        expect(await runProgram("database.mjs", "--refused")).toEqual({
          staticRoot: true,
          queueInDynamicRoot: true,
          allInDynamicRoot: true,
          wrappedDatabaseInDynamicRoot: true,
        });
      });
    }

    if (followsInjections) {
      it("each kind of application logs the error once, unless a test overrides Redlock", async () => {
        expect(await runProgram("ways-to-start.mjs")).toEqual({
          context: 1,
          http: 1,
          microservice: 1,
          instrumented: 1,
          test: 1,
          overridden: 0,
        });
      });
    }
  },
);
