version: 2

updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      # These have to match each other.
      pages:
        patterns: ["actions/*-pages*"]
    ignore:
      # Version 2 needs Changesets 3, which does not run on Node 20.
      - dependency-name: changesets/action
        update-types: ["version-update:semver-major"]
