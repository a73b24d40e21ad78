import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { bundle } from '../../../tooling/vitest/bundle.mjs';

/** A Node that has `node:sqlite`: this one, or what `RAFT_NEWER_NODE` names. */
const newerNode =
  process.getBuiltinModule('node:sqlite') === undefined ? process.env.RAFT_NEWER_NODE : process.execPath;

describe('sqliteStorage on node:sqlite', () => {
  it.skipIf(newerNode === undefined)(
    'passes the kit (skipped without Node 22.13 or newer: name one in RAFT_NEWER_NODE)',
    async () => {
      const [program, child] = await Promise.all([
        bundle(new URL('./node-sqlite.ts', import.meta.url)),
        bundle(new URL('./child.ts', import.meta.url)),
      ]);
      try {
        const args = ['--test-reporter=tap', program.file, child.file];
        // skipIf: there is one.
        const { stdout, stderr, status } = spawnSync(newerNode!, args, { timeout: 150_000, encoding: 'utf8' });
        expect(stdout.match(/not ok .*/g) ?? []).toEqual([]);
        expect(status, stderr).toBe(0);
        expect(stdout).toMatch(/^# pass [1-9]/m);
      } finally {
        program.remove();
        child.remove();
      }
    },
    180_000,
  );
});
