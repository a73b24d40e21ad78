name: Long checks

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The command names the jobs, with their time limits and Debian packages, so a new check needs no change here.
  plan:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - id: list
        run: |
          jobs=$(node tooling/verify/run.mjs all --jobs)
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"

  check:
    needs: plan
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.plan.outputs.jobs) }}
    # The container of ci.yml. The check `power` keeps its disks in /dev/shm, which has only 64 MB by default.
    container:
      # Debian 12's Wine is too old for Node 26.
      image: node:26-${{ matrix.name == 'windows' && 'trixie' || 'bookworm' }}
      options: --privileged --init --shm-size=4g
    env:
      CHECK: ${{ matrix.name }}
      PACKAGES: ${{ matrix.packages }}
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
      - run: apt-get update -qq && echo "$PACKAGES" | xargs apt-get install -y -qq --no-install-recommends
      - run: npm run verify -- all --no-skips "$CHECK"
      - if: failure()
        run: tail -n 200 ".cache/verify/$CHECK.log"
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.name }}
          include-hidden-files: true
          path: |
            .cache/verify
            .cache/chaos
            .cache/hosts
            .cache/slowness
            .cache/power/failed
