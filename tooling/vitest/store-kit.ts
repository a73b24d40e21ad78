import { runStorageCensus, runTornWrites } from '@raft/testing/internal';
import { type StorageSubject, storageConformance, storageKillTest, storageSyncTest } from '@raft/testing/storage';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { StorageProcess } from '../../packages/testing/src/storage/child-process.ts';
import { withStore } from '../../packages/testing/src/storage/fixture.ts';
import { type Bundle, bundle } from './bundle.mjs';
import { kitRunner } from './kit-runner.ts';
import { rounds } from './rounds.ts';

/** The groups of the storage kit that start processes or threads, or write much. */
const slowGroups = ['other processes', 'other threads', 'census', 'sizes'];

/** The program that the kit runs in other processes, built before the tests of this file. */
export function childScript(entry: URL): () => string {
  let child: Bundle;
  beforeAll(async () => {
    child = await bundle(entry);
  }, 120_000);
  afterAll(() => child.remove());
  return () => child.file;
}

/** The storage kit: its cases within this process, the others, or all. */
export function storeKit<Place>(subject: StorageSubject<Place>, part: 'quick' | 'slow' | 'all'): void {
  const isWanted = (name: string) =>
    part === 'all' || name.startsWith(subject.name) || slowGroups.includes(name) === (part === 'slow');
  storageConformance(subject, { it, describe: (name, define) => isWanted(name) && kitRunner.describe(name, define) });
  if (part === 'quick') return;
  storageKillTest(subject, { kills: Number(process.env.RAFT_STORAGE_KILLS ?? rounds(8)) }, { describe, it });
  storageSyncTest(subject, { describe, it });
  it(`${subject.name} tells another process that it is in use`, { timeout: 120_000 }, () =>
    withStore(subject, async ({ place }) => {
      const other = new StorageProcess(subject.capabilities.child(place), 'hold');
      expect(await other.firstLine().finally(() => other.kill())).toMatch(/in use/);
    }),
  );
  const copies = Number(process.env.RAFT_CENSUS_COPIES ?? 0);
  if (copies === 0 || subject.capabilities?.layout === undefined) return;
  it(`${subject.name}: the full census loses no write silently`, { timeout: 0 }, async () => {
    for (const after of ['kill', 'close'] as const) {
      expect((await runStorageCensus(subject, { after, copies })).failures).toEqual([]);
    }
    expect((await runTornWrites(subject, { cuts: Number.POSITIVE_INFINITY })).failures).toEqual([]);
  });
}
