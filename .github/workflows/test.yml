# Runs both test suites on Linux, and `npm test` on macOS, on Windows, with the oldest and the newest Node, and with the newest Go.
name: Tests
on:
  push:
    branches: [main]
  pull_request:
  # The weekly run has the full breadth. It also notices if a new release of Go breaks the recorder, which patches Go's runtime.
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:
permissions:
  contents: read
env:
  FULL_BREADTH: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '1' || '0' }}
concurrency:
  group: tests-${{ github.ref }}-${{ github.event_name }}
  cancel-in-progress: true
jobs:
  linux:
    runs-on: ubuntu-latest
    # `npm run setup` installs the browsers and Go as root on Debian.
    container:
      image: node:26-bookworm
      # Browsers need more shared memory than a container has by default, and leave processes for init to collect.
      options: --init --shm-size=2g
    # About twice what the full breadth takes on two slow cores (CONTRIBUTING.md).
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      # It calls `npm run setup`, `npm test` and `npm run test:long`.
      - run: bash .ci/run
        env:
          # Firefox refuses to run as root in a home folder that belongs to another user, as the runner's does.
          HOME: /root
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          cache: false
      - run: npm test
  node-versions:
    strategy:
      fail-fast: false
      matrix:
        node: ['26', latest]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          cache: false
      - if: matrix.node == 'latest'
        run: npm install --global npm@latest
      - run: npm test
      # `npm start`, and installing the package from its archive and from a git URL.
      - run: npx playwright test install
        env:
          FULL_BREADTH: '1'
  # The other jobs use a Go that the recorder is known to work with, so a new release can fail only this one.
  newest-go:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          check-latest: true
          cache: false
      - run: npm test -- --only go
      - run: npm run test:long -- --only go
