name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 25
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run lint
      - run: npm run typecheck
      # `npm test`, with its variants.
      - run: node tooling/scripts/ci-tests.mjs quick
        env:
          RAFT_ALL_ROUNDS: 0

  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests unpack Debian's servers, mount small disks and create network namespaces. `--init` reaps the processes that they kill.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --system --add safe.directory '*'
      - run: .ci/run
