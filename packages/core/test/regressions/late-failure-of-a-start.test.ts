import { expect, it } from 'vitest';
import { peersStart } from '../../src/disk/keys.js';
import { memoryStorage, RaftError } from '../../src/index.js';
import { TestCluster } from '../node/support/cluster.js';
import { CountingClock } from '../node/support/counting-clock.js';

/** The timers of a node whose start had failed kept the process alive, and woke it an hour later. */
it('a start that fails at its last storage read leaves no timer armed', async () => {
  const clock = new CountingClock();
  await using cluster = new TestCluster(['a'], { clock });
  const storage = memoryStorage();
  const { getRange } = storage;
  storage.getRange = (start, ...rest) =>
    Buffer.compare(start, peersStart) === 0
      ? Promise.reject(new RaftError('RAFT_STORAGE_UNAVAILABLE', 'the disk is away'))
      : getRange.call(storage, start, ...rest);
  cluster.storages.set('a', storage);
  await expect(cluster.start('a')).rejects.toMatchObject({ code: 'RAFT_STORAGE_UNAVAILABLE' });
  expect(clock.armed).toBe(0);
});
