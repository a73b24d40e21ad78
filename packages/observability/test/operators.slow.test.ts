import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { runProgram, whyNoService } from '../../../tooling/services/index.mjs';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { instrument } from '../src/index.js';

const missing = await whyNoService('prometheus');
it.skipIf(missing !== undefined)(
  'every alert fires in its case, and none in a healthy cluster',
  async () => {
    const tests = new URL('../../../examples/prometheus/alerts.test.yml', import.meta.url).pathname;
    expect(await runProgram('promtool', ['test', 'rules', tests])).toContain('SUCCESS');
  },
  120_000,
);

it.skipIf(missing !== undefined)('the metrics of a cluster are as Prometheus wants them', async () => {
  await using cluster = await KvCluster.start();
  const registry = new Registry();
  const instrumented = [...cluster.nodes.values()].map((node) => instrument(node, { registry }));
  const leader = cluster.nodes.get(cluster.leader);
  await leader.apply({ type: 'set', key: 'a', value: 0 }, { term: 99 }).catch(() => {});
  await cluster.kv().set('a', 1);
  await cluster.kv().get('a');
  await leader.snapshot();
  await leader.healthCheck();
  const { body } = await instrumented[0].metrics();
  for (const { stop } of instrumented) stop();
  expect(body).toContain('raft_replication_lag_entries{');
  // promtool exits with an error if it finds a problem.
  expect(await runProgram('promtool', ['check', 'metrics'], body)).toBe('');
});
