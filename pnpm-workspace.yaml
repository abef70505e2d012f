packages:
  - .
  - packages/*
  - apps/*
  - benchmarks
  - tests/*
  - scripts
engineStrict: true
allowBuilds:
  esbuild: true
  # Their programs are inside their packages already; the scripts would only copy or check them.
  bun: false
  deno: false
  workerd: false
  yarn: false
  # These work without their scripts, which build optional addons or print advice.
  cpu-features: false
  msgpackr-extract: false
  protobufjs: false
  ssh2: false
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
