import { expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { queue } from '../../src/index.ts';
import { times } from '../support/queues.ts';

const valuesOf = async (jobs) => (await jobs.list('waiting', { limit: 1_000 })).jobs.map(({ value }) => value);

it('low limits on work and on the size of a command fail no push, and keep their order', async () => {
  await using cluster = await KvCluster.start(['a'], { maxCommandBytes: 4_096 });
  await cluster.kv().setLimits({ maxKeysVisited: 100 });
  const jobs = queue(cluster.kv(), 'q');
  await Promise.all(times(700, (i) => jobs.push(i, { attempts: 2 })));
  expect(await valuesOf(jobs)).toEqual(times(700, (i) => i));

  const map = new LoneMap();
  await map.kv.setLimits({ maxKeysVisited: 100 });
  const { index } = map;
  await Promise.all(times(300, (i) => queue(map.kv, 'q').push(i, { attempts: 2 })));
  expect(map.index).toBe(index + 2);
});
