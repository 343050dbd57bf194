# Runs all checks and tests. Those that need mounts or network namespaces are listed as skipped.
name: Test

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

env:
  RUSTUP_TOOLCHAIN: "1.95"

jobs:
  test:
    runs-on: ubuntu-24.04
    # Ubuntu has Chromium only as a snap.
    container: rust:1.95-bookworm
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --component clippy,rustfmt
      - uses: actions/cache@v4
        with:
          path: ~/.cache/kinfolio
          key: test-${{ hashFiles('Cargo.lock', 'scripts/install') }}
          restore-keys: test-
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: log-and-screenshots
          path: |
            target/test.log
            target/shots
