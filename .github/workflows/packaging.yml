name: packaging

on:
  workflow_call: # by release.yml for each push to main, and by nightly.yml
  workflow_dispatch:

permissions:
  contents: read

jobs:
  packaging:
    name: npm run test:packaging
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm run test:packaging
