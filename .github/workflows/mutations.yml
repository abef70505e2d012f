name: mutations

# Switches off one rule of the algorithm at a time, and fails unless the simulator finds a violation. For main, the
# workflow packaging runs the same test.
on:
  pull_request:
    paths:
      - packages/connection/**
      - packages/core/**
      - packages/testing/**
      - tests/core-tests/test/mutations/**
      - tests/core-tests/tools/mutations/**
      - tests/core-tests/tools/server-check/**
      - tests/core-tests/tools/simulation/**
      - .github/workflows/mutations.yml

permissions:
  contents: read

concurrency:
  group: mutations-${{ github.ref }}
  cancel-in-progress: true

jobs:
  mutations:
    name: pnpm mutations --no-baseline
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: pnpm/action-setup@v6
      - run: pnpm install --frozen-lockfile
      # The unchanged core still has to pass each seed that finds a mutation. The workflow nightly tries other seeds.
      - run: pnpm mutations --no-baseline
