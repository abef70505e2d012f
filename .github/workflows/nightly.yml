name: nightly

# Tests use fixed seeds. This workflow tries new ones, which follow from the number of its run. It also checks the
# packaging, which a new version of a package manager can break, tests the repository's tools, and tries Windows and
# macOS.
on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    name: SEED=${{ github.run_number }}000
    uses: ./.github/workflows/ci.yml
    with:
      seed: ${{ github.run_number }}000

  # The files of the quick tier share workers. Another order shows if one of them depends on what ran before it.
  shuffled:
    name: npm test -- --sequence.shuffle.files --sequence.seed=${{ github.run_number }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    env:
      REDLATCH_SERVERS: local
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm test -- --sequence.shuffle.files --sequence.seed=${{ github.run_number }}

  packaging:
    uses: ./.github/workflows/packaging.yml

  demo:
    name: npm run demo on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 10
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm run demo

  macos:
    name: npm test on macOS
    runs-on: macos-latest
    timeout-minutes: 20
    env:
      REDLATCH_SERVERS: local
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: brew install redis
      - run: npm test

  search:
    name: pnpm ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        command:
          - simulate --minutes 20 --from ${{ github.run_number }}0000000
          - simulate --minutes 20 --from ${{ github.run_number }}0000000 --elections
          - simulate --minutes 20 --from ${{ github.run_number }}0000000 --shared-locks
          - simulate --minutes 20 --from ${{ github.run_number }}0000000 --once
          # The tests have time for only the first of these seeds.
          - simulate --from 0 --until 200
          - simulate --from 0 --until 200 --elections
          - simulate --from 0 --until 200 --shared-locks
          - simulate --from 0 --until 200 --once
          - simulate --from 0 --until 200 --heartbeats
          - soak
          - test:only simulation/by-owner
    env:
      # For the search of the locks by owner. The tests have time for only a few seeds.
      SEED: ${{ github.run_number }}000
      REDLATCH_OWNER_SEEDS: 1000
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: pnpm/action-setup@v6
      - run: pnpm install --frozen-lockfile
      - run: node scripts/programs.ts redis-server
      - run: pnpm ${{ matrix.command }}
