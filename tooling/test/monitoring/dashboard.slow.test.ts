import { readFileSync } from 'node:fs';
import { describe, it } from 'vitest';
import { whyNoService } from '../../services/index.mjs';
import { example, expectSamples } from './promtool.ts';
import { inProcesses, scraped, seriesOf, standing } from './series.ts';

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

  it('shows that no member of a cluster is left', () => {
    const gone = seriesOf('abc', (node, at) => (at < 8 ? standing(node) : null));
    const all = [...scraped(gone, () => ({ job: 'gone' })), ...inProcesses(seriesOf('abc', (node) => standing(node)))];
    const samples = [
      [{ cluster: 'raft', job: 'gone' }, 0],
      [{ cluster: 'raft', job: 'raft' }, 3],
    ];
    return expectSamples(all, [{ expr: queries.get('members that report'), samples }]);
  });
});
