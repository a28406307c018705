name: test

on:
  push:
    branches: [main]
  pull_request:
  # The long run: more cases than on a push, and other cases each time.
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

# Together, the jobs `quick` and `suite` run what `.ci/run --all` runs.
jobs:
  quick:
    name: npm start, npm test and checks on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - run: npm run test:start
      - run: npm test
      - run: npm run check

  minimal-debian:
    name: npm start and npm test with only Node ${{ matrix.node }} and git
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: '${{ matrix.node }}' }
      - run: sudo apt-get update && sudo apt-get install --yes debootstrap debian-archive-keyring
      - run: sudo env "PATH=$PATH" .ci/minimal-debian

  suite:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        # The last four print what they skip, unless the runner is root, or has TEST_RECORDINGS, LOGSTASH_HOME or FABRIC_BIN.
        suite: [unit, smoke, oldest-node, heavy, tools, e2e, browser, elasticsearch, kafka, s3, couchdb, kubernetes, slow, container, compose, recordings, logstash, interop]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - uses: mamba-org/setup-micromamba@v3
      # Ubuntu forbids user namespaces, without which the tests of containers and of a full disk would be skipped.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --all ${{ matrix.suite }}
        env: { TEST_REQUIRES: containers }
        # A login shell has micromamba.
        shell: bash -el {0}

  # A new advisory fails this job without a change of the code, so it is not a part of `.ci/run`. It reads only package-lock.json.
  audit:
    name: audit of the production dependencies
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
      - run: npm audit --omit=dev

  official-images:
    name: compose with the official images
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    env:
      # The runner's own engine, which is discarded with the runner.
      OFFICIAL_IMAGES_ENGINE: unix:///var/run/docker.sock
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: .ci/run --all compose

  long:
    name: long form of ${{ matrix.suite }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        suite: [unit, heavy, tools, e2e, browser, elasticsearch, couchdb, slow]
    env:
      TEST_RUNS: all
      # The log shows the seed, so that a failure can be repeated.
      TEST_SEED: ${{ github.run_number }}
      # Lineage guesses fields, so a new ledger can fail without a change. The step below scores it on new ledgers.
      TEST_LINEAGE_SEED: 1
      TEST_REQUIRES: containers
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --all ${{ matrix.suite }}
        shell: bash -el {0}
      - if: matrix.suite == 'heavy'
        run: node test/manual/scoreLineage.ts --first ${{ github.run_number }}000001 --count 300
        continue-on-error: true
