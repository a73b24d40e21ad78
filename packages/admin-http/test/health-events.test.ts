import { expect, it } from 'vitest';
import { timelineOf } from '../src/cluster/timeline.js';
import { reportsOf } from './support/reports.js';

it('the timeline has the changes of health, except those of a start', () => {
  const events = [
    ['node.started'],
    ['health.degraded', ['raft-node', 'quorum']],
    ['health.healthy'],
    ['health.degraded', ['storage']],
    ['health.unhealthy', ['host']],
    ['health.healthy'],
    ['health.degraded', ['transport']],
  ].map(([type, failed], i) => ({ type, nodeId: 'a', timestamp: 20_000 * i, data: { failed } }));
  expect(
    timelineOf([{ events }])
      .map(({ text }) => text)
      .toReversed(),
  ).toEqual([
    'a started',
    'a became degraded (storage)',
    'a became unhealthy (host)',
    'a became healthy',
    'a became degraded (transport)',
  ]);
});

it.each([
  [499, 'All is well'],
  [500, 'Writes are slow: 500 ms on c'],
])('with writes of %i ms the headline is "%s", and the level stays healthy', (ms, headline) => {
  const cluster = reportsOf();
  Object.assign(cluster.reports.c.stats, { avgApplyLatencyMs: ms, applyLatencyP99Ms: ms });
  expect(cluster.view()).toMatchObject({ level: 'healthy', headline, problems: [] });
});
