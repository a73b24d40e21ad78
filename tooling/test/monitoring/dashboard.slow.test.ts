import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { whyNoService } from '../../services/index.mjs';
import { example, expectSamples } from './promtool.ts';
import { inProcesses, scraped, seriesOf, setUps, standing } from './series.ts';

const missing = await whyNoService('prometheus');
const { panels } = JSON.parse(readFileSync(example('grafana/consensus-dashboard.json'), 'utf8'));

/** By the title of the panel, as Grafana asks with everything selected. */
const queries = new Map(
  panels
    .flatMap((panel) => (panel.type === 'row' ? panel.panels : [panel]))
    .map(({ title, targets: [{ expr }] }) => [
      title,
      expr.replaceAll(`\${prefix}`, 'raft_').replaceAll('$__rate_interval', '1m').replaceAll(/\$\w+/g, '.*'),
    ]),
);

/** One member, with every series of the dashboard growing by one a second. */
const names = new Set([...queries.values()].flatMap((expr) => expr.match(/(?<=raft_)\w+/g)));
const growing = seriesOf('a', (_, at) =>
  [...names].flatMap((name) =>
    name.endsWith('_bucket') ? ['1', '+Inf'].map((le) => [name, 15 * at, { le }]) : [[name, 15 * at]],
  ),
);

describe.skipIf(missing !== undefined)('the dashboard', () => {
  it('shows the same for a member that four processes report as for one that one reports', () => {
    const all = [...inProcesses(growing), ...scraped(growing, () => ({ job: 'alone' }))];
    const of = (expr, job) => expr.replaceAll('job=~".*"', `job="${job}"`);
    const same = (expr) => `count((${of(expr, 'raft')}) == ignoring (job) (${of(expr, 'alone')}))`;
    return expectSamples(
      all,
      [...queries.values()].map((expr) => ({ expr: same(expr), samples: [[{}, 1]] })),
    );
  });

  it.each(['job', 'namespace'])('has a line for each of two clusters of one name that differ in %s', (label) => {
    const all = ['shop', 'mail'].flatMap((name) => scraped(growing, () => ({ [label]: name })));
    return expectSamples(
      all,
      [...queries.values()].map((expr) => ({ expr: `count(${expr})`, samples: [[{}, 2]] })),
    );
  });

  it.each([
    ['no leader change for a restart', 4, 1, 0],
    ['the leader changes between failed scrapes', 1, 4, 3],
    ['the first leader change of a member whose metrics began after the election', 0, 1, 1],
  ])('counts %s', (_, before, after, changes) => {
    const series = seriesOf('a', (node, at) =>
      at > 55 && at < 60 ? null : [...standing(node), ['leader_changes_total', at < 60 ? before : after]],
    );
    const counts = [...queries.values()].filter((expr) => expr.includes('leader_changes_total'));
    expect(counts).toHaveLength(2);
    return expectSamples(
      inProcesses(series),
      counts.map((expr) => ({ expr: `sum(${expr})`, samples: [[{}, changes]] })),
    );
  });

  it('shows that no member of a cluster is left', () => {
    const gone = seriesOf('abc', (node, at) => (at < 8 ? standing(node) : null));
    const all = [...scraped(gone, () => ({ job: 'gone' })), ...inProcesses(seriesOf('abc', (node) => standing(node)))];
    const samples = [
      [{ cluster: 'raft', job: 'gone' }, 0],
      [{ cluster: 'raft', job: 'raft' }, 3],
    ];
    return expectSamples(all, [{ expr: queries.get('Members that report'), samples }]);
  });
});

/** Each member applies 19 writes a second, and b rejects one. */
function metricsOf(node: string, at: number, reached: string) {
  const seconds = 15 * at;
  return [
    ...standing(node, { reached }),
    ['operations_total', 19 * seconds],
    ...(node === 'b' ? [['proposals_rejected_total', seconds, { reason: 'RAFT_TIMEOUT' }]] : []),
    ...['0.1', '+Inf'].map((le) => ['operation_duration_seconds_bucket', seconds, { le }]),
    ...(node === 'a'
      ? [...'bc'].map((peer) => ['replication_lag_entries', reached.includes(peer) ? 2 : 500, { peer }])
      : []),
    ['disk_used_ratio', node === 'c' ? 0.75 : 0.5],
    ['state_bytes', 25],
    ['quota_bytes', 100],
    ['leader_changes_total', at < 50 ? 1 : 3],
  ];
}

/** Until 90 s ago all ran; since then only `up`. */
const clusterWith = (up: string) =>
  seriesOf('abc', (node, at) =>
    at < 74 ? metricsOf(node, at, 'abc') : up.includes(node) ? metricsOf(node, at, up.length > 1 ? up : '') : null,
  );

const situations = ['abc', 'ab', ''];
/** A value for each situation; null is no data. */
const firstScreen = {
  Leader: [1, 1, 0],
  'Members that may still fail': [1, 0, -1],
  'Members that report': [3, 2, 0],
  'Leader changes in 10 minutes': [2, 2, null],
  Writes: [19, 19, null],
  'Failed writes': [0.05, 0.05, null],
  'Write latency, p99': [0.099, 0.099, null],
  'Worst lag': [2, 500, null],
  'Fullest disk': [0.75, 0.5, null],
  'Map quota used': [0.25, 0.25, null],
};

describe.skipIf(missing !== undefined)('the first screen of the dashboard', () => {
  it.each(situations)('has the right values while "%s" of abc run', (up) => {
    const expected = Object.entries(firstScreen).map(([title, values]) => {
      const value = values[situations.indexOf(up)];
      return { expr: `round(1000 * sum(${queries.get(title)}))`, samples: value === null ? [] : [[{}, 1_000 * value]] };
    });
    return expectSamples(inProcesses(clusterWith(up)), expected);
  });

  describe.each(setUps)('with %s', (_, setUp) => {
    it.each([
      ['abc', [{ node: 'a' }, 1], 1],
      ['b', [{}, 0], -1],
      ['', [{}, 0], -1],
    ])('names one leader or none while "%s" of abc run', (up, leader, mayFail) =>
      expectSamples(setUp(clusterWith(up)), [
        { expr: `sum by (node) (${queries.get('Leader')})`, samples: [leader] },
        { expr: `sum(${queries.get('Members that may still fail')})`, samples: [[{}, mayFail]] },
      ]),
    );

    it('claims no loss of the leader if only its scrape fails', () => {
      const series = seriesOf('abc', (node, at) => (node === 'a' && at >= 74 ? null : metricsOf(node, at, 'abc')));
      const titles = ['Leader', 'Members that may still fail'];
      return expectSamples(
        setUp(series),
        titles.map((title) => ({ expr: queries.get(title), samples: [] })),
      );
    });
  });

  it('shows neither an old value nor green without data, and the rest is collapsed', () => {
    const stats = panels.filter(({ type }) => type === 'stat');
    expect(stats.map(({ title }) => title)).toEqual(Object.keys(firstScreen));
    for (const { targets, fieldConfig } of stats) {
      expect(targets[0].instant).toBe(true);
      expect(fieldConfig.defaults.thresholds.steps[0].color).not.toBe('green');
    }
    expect(panels.filter(({ type, collapsed }) => type === 'row' && !collapsed)).toEqual([]);
  });
});
