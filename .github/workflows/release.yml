name: release

on:
  push:
    branches: [main]

concurrency: release

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  packaging:
    uses: ./.github/workflows/packaging.yml

  release:
    needs: [test, packaging]
    if: ${{ !github.event.repository.fork }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # the version commit, the tags and the branch `built`
      pull-requests: write # the version pull request
      id-token: write # trusted publishing and provenance
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: pnpm/action-setup@v6 # the version that package.json pins
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: pnpm install --frozen-lockfile
      - name: push the built package, for installations from git
        run: |
          git fetch origin built:built || true
          node scripts/built-branch.ts
          git push origin built
      - uses: changesets/action@v2
        with:
          version-script: pnpm release:version
          # npm trusts a workflow only for packages that exist, so the first release is made by hand (RELEASING.md).
          # Until the variable is set, this step only keeps the pull request up to date.
          publish-script: ${{ vars.PUBLISH_TO_NPM == 'true' && 'pnpm release' || '' }}
          pr-title: Release
          commit-message: Release
