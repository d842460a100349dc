# Every test, the audit of the dependencies, and the image. See docs/TESTING.md.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # Debian, because Ubuntu's Chromium is a snap. The tests start and kill their own PostgreSQL servers.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    strategy:
      fail-fast: false
      matrix:
        kinds:
          - stories
          - checks house rules node-alone embedded races upgrade commands crash
          - first-journey browser journey smoke
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let git read the commit, for the seed of the property tests
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install PostgreSQL, Chromium and the programs that read exports
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends postgresql chromium-headless-shell \
            fonts-dejavu-core fonts-liberation poppler-utils libreoffice-calc libreoffice-writer default-jdk-headless \
            firefox-esr webkit2gtk-driver xvfb
      - name: Install micromamba, with which the hosting tests get their servers
        uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: npm ci
      - run: npm run test:all -- ${{ matrix.kinds }}

  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm audit --audit-level=moderate

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: docker build --tag totem .
      - run: docker run --detach --name totem --health-interval 5s --publish 127.0.0.1:3000:3000 totem
      - name: Wait until it is ready and passes its health check
        timeout-minutes: 5
        run: |
          curl --fail --silent --show-error --retry 60 --retry-delay 3 --retry-all-errors http://127.0.0.1:3000/readyz
          until [ "$(docker inspect --format '{{.State.Health.Status}}' totem)" = healthy ]; do sleep 3; done
      - if: ${{ failure() }}
        run: docker logs totem
