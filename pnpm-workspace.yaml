packages:
  - packages/*
  - apps/*
  - tooling
  - tooling/*
  - examples/*

# Packages that may run their install scripts; everything else is refused. sqlite3 may compile for minutes, and
# only tests and benchmarks need it: tooling/scripts/lib/setup.mjs builds it before those run.
allowBuilds:
  "@nxtedition/rocksdb": true
  classic-level: true
  lmdb: true
  msgpackr-extract: true
  pnpm: true
  protobufjs: true
  sqlite3: false
  # These come prebuilt. The second is Jest's file watcher.
  better-sqlite3: false
  "@parcel/watcher": false

# Keyv's conformance suite imports neither, and its SQLite driver would be compiled with ours.
# pnpm 9 does not read this file's settings, so `resolutions` in package.json repeats these.
overrides:
  "@keyv/test-suite>sqlite3": "-"
  "@keyv/test-suite>@vitest/coverage-v8": "-"

# A script never installs by itself; tooling/scripts/run.mjs decides when an install is due.
verifyDepsBeforeRun: false

# The pinned version is fetched and enforced by tooling/scripts/run.mjs; pnpm itself does not switch versions.
pmOnFail: ignore
