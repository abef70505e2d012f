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
