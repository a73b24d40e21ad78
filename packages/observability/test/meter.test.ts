import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics';
import { expect, it, onTestFinished, vi } from 'vitest';
import { instrument } from '../src/index.js';
import { loneNode } from './support/lone-node.js';

class Reader extends MetricReader {
  async onShutdown() {}
  async onForceFlush() {}
}

async function metered() {
  const node = await loneNode();
  const reader = new Reader();
  const meter = new MeterProvider({ readers: [reader] }).getMeter('raft');
  const { stop } = instrument(node, { meter });
  onTestFinished(stop);
  const exported = async (name: string, check?: string) => {
    const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0];
    const points = metrics.find(({ descriptor }) => descriptor.name === name)?.dataPoints ?? [];
    return points.filter(({ attributes }) => attributes.check === check).map(({ value }) => value);
  };
  return { node, exported, stop, meter };
}

it('counters start at 0', async () => {
  const { exported } = await metered();
  expect(await exported('raft_snapshots_failed_total')).toEqual([0]);
  expect(await exported('raft_reads_total')).toEqual([0, 0, 0, 0]);
});

it('a check that has cleared reports 0', async () => {
  const { node, exported } = await metered();
  const remove = node.addHealthCheck('own', () => Promise.reject(new Error('it is down')));
  await node.healthCheck();
  expect(await exported('raft_health_status', 'own')).toEqual([2]);
  remove();
  await node.healthCheck();
  expect(await exported('raft_health_status', 'own')).toEqual([0]);
});

it('a failed check does not clear because the node has stopped', async () => {
  const { node, exported } = await metered();
  node.addHealthCheck('own', () => Promise.reject(new Error('it is down')));
  await node.healthCheck();
  await exported('raft_health_status');
  await node.stop();
  expect(await exported('raft_health_status', 'own')).not.toContain(0);
});

it.each(['node', 'instrumentation'])("a leader's gauges report 0 once its %s has stopped", async (what) => {
  const { node, exported, stop } = await metered();
  expect(await exported('raft_cluster_healthy_nodes')).toEqual([1]);
  await (what === 'node' ? node.stop() : stop());
  expect(await exported('raft_cluster_healthy_nodes')).toEqual([0]);
  expect(await exported('raft_is_leader')).toEqual([0]);
  expect(await exported('raft_sync_writes')).toEqual([1]);
});

it('the gauges of a node that is instrumented again have their values', async () => {
  const { node, exported, stop, meter } = await metered();
  await exported('raft_is_leader');
  stop();
  onTestFinished(instrument(node, { meter }).stop);
  expect(await exported('raft_is_leader')).toEqual([1]);
});

it('the gauge of a peer that has left reports 0, beside those of the others', async () => {
  const { node, exported } = await metered();
  const info = node.clusterInfo();
  const listPeers = (...nodes) => vi.spyOn(node, 'clusterInfo').mockReturnValue({ ...info, nodes });
  listPeers({ id: 'b', lastContactMs: 5_000 }, { id: 'c', lastContactMs: 7_000 });
  expect(await exported('raft_last_contact_seconds')).toEqual([5, 7]);
  listPeers({ id: 'c', lastContactMs: 7_000 });
  expect(await exported('raft_last_contact_seconds')).toEqual([0, 7]);
});
