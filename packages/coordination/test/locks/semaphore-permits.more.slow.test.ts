import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { semaphore } from '../../src/index.ts';

describe('the permits of a semaphore', () => {
  it('are the same for all holders while callers with different numbers come and go, and nothing stays behind', async () => {
    await using cluster = await KvCluster.start();
    const [holders, used, violations] = [[], new Set(), []];
    const contend = async (permits, i) => {
      for (let round = 0; round < 12; round++) {
        await after((i * 7 + round * 13) % 40);
        await using held = await semaphore(cluster.kv(cluster.ids[i % 3]), 'pool', { permits }).catch((error) => {
          expect(error.message).toContain('is in use with');
        });
        if (held === undefined) continue;
        used.add(permits);
        if (holders.push(permits) > permits || new Set(holders).size > 1) violations.push([...holders]);
        await after(i % 4);
        holders.splice(holders.indexOf(permits), 1);
      }
    };
    await Promise.all([1, 1, 2, 2, 2, 3, 3, 3, 3].map(contend));
    expect(used.size).toBe(3);
    expect(await cluster.kv().count()).toBe(0);
    expect(violations).toEqual([]);
  });
});
