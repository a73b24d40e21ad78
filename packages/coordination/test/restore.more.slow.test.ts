import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { until } from '../../../tooling/vitest/virtual-clock.ts';
import { cron } from '../src/index.ts';

describe('after a restore', () => {
  it.each(['skip', 'once', 'all'])(
    'cron with missed: %s does not repeat the ticks that ran between the backup and the restore',
    async (missed) => {
      await using cluster = await KvCluster.start(['a']);
      const [tokens, errors] = [[], []];
      const onError = (error) => errors.push(error.message);
      const start = () =>
        cron(cluster.kv(), 'job', '*/10 * * * * *', ({ token }) => tokens.push(token), { missed, onError });
      const first = start();
      await until(() => tokens.length === 1);
      const backup = await cluster.backup();
      await until(() => tokens.length === 4);
      await first.stop();
      await cluster.restore(backup);
      await using _ = start();
      await until(() => tokens.length === 6);
      expect(tokens.map((token) => (token - tokens[0]) / 10_000)).toEqual([0, 1, 2, 3, 4, 5]);
      expect(errors).toEqual(
        missed === 'skip' ? [] : [expect.stringContaining(`set _coordination/cron/job/tick to ${tokens[0]}`)],
      );
      if (missed !== 'all') return;
      await cluster.kv().set('_coordination/cron/job/tick', tokens[0]);
      await until(() => tokens.length > 6);
      expect(tokens[6]).toBe(tokens[1]);
    },
  );
});
