import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from '@opentelemetry/sdk-metrics';
import { expect, it } from 'vitest';
import { Fleet, ofGuide } from '../../core/test/node/support/fleet.ts';
import { instrument } from '../src/index.js';

const distinct = (ids) => [...new Set(ids)].filter(Boolean).sort();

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
