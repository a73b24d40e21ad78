import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type KillReport, runStorageKills, type StorageSubject, storageSyncTest } from '@raft/testing/storage';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Bundle, bundle } from '../../../../tooling/vitest/bundle.mjs';
import { fileStore, type Habit } from './file-store.js';

const timeoutMs = 120_000;

let child: Bundle;
beforeAll(async () => {
  child = await bundle(new URL('./child.ts', import.meta.url));
}, timeoutMs);
afterAll(() => child.remove());

function subject(habit: Habit): StorageSubject<string> {
  return {
    name: 'a file',
    setup: () => join(mkdtempSync(join(tmpdir(), 'raft-kill-')), 'batches'),
    storage: (file) => fileStore(file, habit),
    teardown: (file) => rmSync(dirname(file), { recursive: true }),
    capabilities: { child: (file) => ({ script: child.file, args: [file, habit] }) },
  };
}

const kill = (habit: Habit): Promise<KillReport> => runStorageKills(subject(habit), { kills: 12 });

const causeOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'nothing was wrong',
    (error: Error) => String(error.cause),
  );

describe('the kill test', () => {
  it(
    'finds nothing wrong with a store that writes each batch before it acknowledges it',
    async () => {
      const { kills, batches } = await kill('whole');
      expect(kills).toBe(12);
      expect(batches).toBeGreaterThan(0);
    },
    timeoutMs,
  );

  it(
    'notices a store that acknowledges batches before it writes them',
    async () => {
      expect(await causeOf(kill('late'))).toMatch(/batch \d+ was acknowledged, but -?\d+ is the last one there/);
    },
    timeoutMs,
  );

  it(
    'notices a store that writes a batch in pieces',
    async () => {
      expect(await causeOf(kill('in pieces'))).toMatch(/part of a batch near -?\d+ is missing or left over/);
    },
    timeoutMs,
  );
});

describe('the trace of system calls', () => {
  /** What the one test of the kit comes to; undefined where nothing can be traced. */
  function trace(habit: Habit): Promise<void> | undefined {
    let traced: Promise<void> | undefined;
    const it = (_: string, run: () => Promise<void>): void => {
      traced = run();
    };
    storageSyncTest(subject(habit), { describe: (_, define) => define(), it: Object.assign(it, { skip: () => {} }) });
    return traced;
  }

  it(
    'notices a store that syncs each batch after it has acknowledged it',
    async ({ skip }) => {
      const sound = trace('synced');
      if (sound === undefined) return skip();
      await sound;
      await expect(trace('synced late')).rejects.toThrow('batch 0 was acknowledged without a sync');
    },
    timeoutMs,
  );
});
