import { KvStateMachine } from '@raft/kv';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { elect, readWriteLock, semaphore, tryLock, withLock } from '../../src/index.ts';
import { ttlsOf } from '../support/helpers.ts';

const atVersion = (version) =>
  KvCluster.start(['a'], () => ({ stateMachine: Object.assign(new KvStateMachine(), { version }) }));
const released = (acquiring) => acquiring.then((held) => held.release());
const uses = {
  withLock: (kv) => withLock(kv, 'name', () => {}),
  tryLock: (kv) => released(tryLock(kv, 'name')),
  semaphore: (kv) => released(semaphore(kv, 'name', { permits: 2 })),
  elect: (kv) => released(elect(kv, 'name')),
  read: (kv) => released(readWriteLock(kv, 'name').read()),
  write: (kv) => released(readWriteLock(kv, 'name').write()),
};

it.each(
  Object.keys(uses).flatMap((name) => [
    [name, 5, 2],
    [name, 4, 3],
  ]),
)(
  'an uncontended %s at application version %i takes %i log entries, and leaves no key behind',
  async (name, version, entries) => {
    await using cluster = await atVersion(version);
    const kv = cluster.kv().namespace('team/');
    const before = await kv.revision();
    for (let i = 0; i < 50; i++) await uses[name](kv);
    expect(((await kv.revision()) - before) / 50).toBeCloseTo(entries, 0.8);
    expect([await cluster.kv().count(''), await ttlsOf(kv)]).toEqual([0, []]);
  },
);
