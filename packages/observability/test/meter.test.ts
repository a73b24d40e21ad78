import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics';
import { expect, it, onTestFinished } from 'vitest';
import { instrument } from '../src/index.js';
import { loneNode } from './support/lone-node.js';

class Reader extends MetricReader {
  async onShutdown() {}
  async onForceFlush() {}
}

async function metered() {
  const node = await loneNode();
  const reader = new Reader();
  onTestFinished(instrument(node, { meter: new MeterProvider({ readers: [reader] }).getMeter('raft') }).stop);
  const exported = async (name: string, check?: string) => {
    const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0];
    const points = metrics.find(({ descriptor }) => descriptor.name === name)?.dataPoints ?? [];
    return points.filter(({ attributes }) => attributes.check === check).map(({ value }) => value);
  };
  return { node, exported };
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
