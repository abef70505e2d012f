name: drivers

# A new driver version can break what worked: users get it before the lockfile does.
on:
  schedule:
    - cron: "17 4 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  adapters:
    name: adapters with the ${{ matrix.versions }} drivers
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        versions: [newest, oldest]
    env:
      REDLATCH_SERVERS: local
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm run test:drivers -- ${{ matrix.versions }}
