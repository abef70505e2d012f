name: ci

on:
  pull_request:
  workflow_call: # by release.yml for each push to main, and by nightly.yml
    inputs:
      seed:
        description: replaces the fixed seed of the property, differential and chaos tests
        type: string
        required: false

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  SEED: ${{ inputs.seed }}

jobs:
  quick:
    name: npm test (${{ matrix.servers }})
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        servers: [local, containers]
    env:
      REDLATCH_SERVERS: ${{ matrix.servers }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm test

  full:
    name: npm run test:full
    runs-on: ubuntu-24.04 # comes with Chrome
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # tests build the released versions from their commits
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm run test:full

  demo:
    name: npm run demo on a fresh machine
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm run demo
