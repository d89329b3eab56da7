# Runs the quick tests and the lints on each pull request, and everything each night.
# The work is in the Makefile, so that it can be repeated without GitHub. `make lint-workflows` checks this file.
name: Test

on:
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # The checkout belongs to the runner's user, and the container runs as root.
  GIT_CONFIG_COUNT: 1
  GIT_CONFIG_KEY_0: safe.directory
  GIT_CONFIG_VALUE_0: "*"

jobs:
  quick:
    if: github.event_name == 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        target: [test, check, api]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: &debian
      # The Makefile installs the tools by their names in Debian 12.
      image: rust:1.100-bookworm
      # Tests of installations make namespaces, and tests of crashes leave processes for init to reap.
      options: --privileged --init
    steps: &make
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          # The tests of upgrades build the earlier releases.
          fetch-depth: 0
      - uses: dtolnay/rust-toolchain@master
        with:
          toolchain: "1.100"
          components: clippy, rustfmt
      # For the tools that Debian lacks.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: make ${{ matrix.target }}
        env:
          # Firefox refuses to run as root in another user's home folder.
          HOME: /root

  everything:
    if: github.event_name != 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        target: [test-all, test-long, upgrade-test, install-test, crates, each-feature, deny, model, stories, campaigns, sweeps]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container: *debian
    env:
      # The same seeds find the same faults.
      FIRST_SEED: ${{ github.run_number }}00000
      # A job may take six hours at most.
      SOAK_SEEDS: 20000
    steps: *make
