import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from '@opentelemetry/sdk-metrics';
import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { Fleet, ofGuide } from '../../core/test/node/support/fleet.ts';
import { ZonedFleet } from '../../core/test/node/support/zoned-fleet.ts';
import { instrument } from '../src/index.js';

const distinct = (ids) => [...new Set(ids)].filter(Boolean).sort();

async function churn(fleet: Fleet): Promise<void> {
  const added = await fleet.add(2);
  await fleet.write();
  await fleet.stop(...added);
  await fleet.settles();
  await fleet.write();
}

const valuesOf = async (registry: Registry, name: string) =>
  (await registry.getSingleMetric(`raft_${name}`).get()).values;

it('OpenTelemetry with delta temporality exports only the peers that are members', async () => {
  await using fleet = await Fleet.of(3, ofGuide);
  const exporter = new InMemoryMetricExporter(AggregationTemporality.DELTA);
  const reader = new PeriodicExportingMetricReader({ exporter, exportIntervalMillis: 3_600_000 });
  const provider = new MeterProvider({ readers: [reader] });
  instrument(fleet.node('i1'), { meter: provider.getMeter('test') });
  const exportedPeers = async () => {
    await fleet.write();
    const { metrics } = (await reader.collect()).resourceMetrics.scopeMetrics[0];
    return distinct(metrics.flatMap(({ dataPoints }) => dataPoints.map(({ attributes }) => attributes.peer)));
  };
  await fleet.add();
  expect(await exportedPeers()).toEqual(['i2', 'i3', 'i4']);
  await fleet.stop('i4');
  await exportedPeers();
  expect(await exportedPeers()).toEqual(['i2', 'i3']);
  await provider.shutdown();
});

it('Prometheus has series only for the peers that are members', { tags: ['variant'] }, async () => {
  await using fleet = await Fleet.of(3, ofGuide);
  const { registry } = instrument(fleet.node('i1'));
  await churn(fleet);
  const peersOf = (values) => distinct(values.map(({ labels }) => labels.peer));
  expect(peersOf((await registry.getMetricsAsJSON()).flatMap(({ values }) => values))).toEqual(['i2', 'i3']);

  await fleet.up('i4');
  await fleet.settles();
  expect(peersOf(await valuesOf(registry, 'replication_rtt_seconds'))).toEqual(['i2', 'i3', 'i4']);
});

it('a learner that waits for a vote adds nothing to the metrics that the example alerts watch', {
  tags: ['variant'],
}, async () => {
  await using fleet = await Fleet.of(3, { maxVoters: 3, minQuorum: 2 });
  const [learner] = await fleet.add();
  const registry = new Registry();
  for (const id of ['i1', learner]) instrument(fleet.node(id), { registry });
  await after(15_000);
  expect(fleet.configuration.learners).toEqual([learner]);
  const numbersOf = async (name: string) => (await valuesOf(registry, name)).map(({ value }) => value);
  expect(await numbersOf('has_quorum')).toEqual([1, 1]);
  expect(await numbersOf('cluster_size')).toEqual([3, 3]);
  expect(await numbersOf('cluster_healthy_nodes')).toEqual([3]);
  expect(await numbersOf('replication_lag_entries')).toEqual([0, 0, 0]);
  expect(new Set(await numbersOf('health_status'))).toEqual(new Set([0]));
});

it('the leader counts the voters of each zone, and reports a zone that has too many', async () => {
  await using fleet = await ZonedFleet.in('aab', { maxVoters: 3, minQuorum: 2 });
  const registry = new Registry();
  for (const id of ['i1', 'i2']) instrument(fleet.node(id), { registry });
  await after(71_000);
  await fleet.grow('c');
  await after(1_000);
  const series = (await valuesOf(registry, 'zone_voters')).map(({ labels, value }) => [
    labels.node,
    labels.member_zone,
    value,
  ]);
  expect(series).toEqual([
    ['i1', 'a', 2],
    ['i1', 'b', 1],
    ['i1', 'c', 0],
  ]);
  const checks = (await valuesOf(registry, 'health_status')).filter(({ labels }) => labels.check === 'zones');
  expect(checks).toMatchObject([{ value: 1, labels: { node: 'i1' } }]);
});
