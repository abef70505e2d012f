packages:
  - .
  - packages/*
  - apps/*
  - benchmarks
  - tests/*
  - scripts
# Not in an `.npmrc`: `npm install` must also work on Node 20.0, although libraries that the build only bundles ask for more.
engineStrict: true
onlyBuiltDependencies:
  - "@biomejs/biome"
  - esbuild
# Their programs are inside their packages already; the scripts would only copy or check them.
ignoredBuiltDependencies:
  - bun
  - deno
  - sharp
  - workerd
# `npm test` and `npm run demo` must not wait for an answer if pnpm has to start anew, as after `pnpm install --prod`.
confirmModulesPurge: false
# The root has only what builds the package `redlatch`, because npm installs it for users who install from git. The tools
# in scripts/package.json are linked to the root, where all packages find them.
publicHoistPattern:
  - "@arethetypeswrong/cli"
  - "@biomejs/biome"
  - "@changesets/cli"
  - "@microsoft/api-extractor"
  - "@types/node"
  - "@vitest/coverage-v8"
  - knip
  - publint
  - size-limit
  - tsup
  - turbo
  - vitest
