version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    versioning-strategy: increase
    groups:
      # These can change data folders or issued documents: see Dependencies in CONTRIBUTING.md.
      stored-data:
        patterns: ['@electric-sql/pglite', '@myriaddreamin/*', markdown-it, source-sans]
      passkeys:
        patterns: ['@simplewebauthn/*', '@peculiar/*']
      production:
        dependency-type: production
        update-types: [minor, patch]
      development:
        dependency-type: development
        update-types: [minor, patch]
    ignore:
      - dependency-name: '@electric-sql/pglite'
        versions: ['>=0.7.0']
      - dependency-name: pglite-18
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
