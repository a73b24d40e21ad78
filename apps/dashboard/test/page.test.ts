import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { Fragment, h } from 'preact';
import { expect, it } from 'vitest';
import { runbookOfBuiltIn, runbookOfCheck } from '../../../packages/admin-http/src/cluster/findings.js';
import { reportsOf } from '../../../packages/admin-http/test/support/reports.js';
import { escapeAllText } from '../src/escaping.js';
import { excessOf, findingOn, lagOf, ownFindingsOf, slowRoundTripOf } from '../src/member/measures.js';
import { sections } from '../src/runbook-sections.js';

const served = readFileSync(new URL('../../../packages/admin-http/src/generated/page.ts', import.meta.url), 'utf8');

it('the page has at most 200 KiB when compressed', () => {
  expect(gzipSync(served).length).toBeLessThanOrEqual(200 * 1024);
});

it('every section of the runbook is in the manual', () => {
  const manual = readFileSync(new URL('../../../docs/guides/operations.md', import.meta.url), 'utf8');
  for (const [anchor, { title }] of sections) {
    expect(manual).toContain(`# ${title}\n`);
    expect(anchor).toBe(title.toLowerCase().replaceAll(' ', '-'));
  }
});

it('every section that a finding links to is in the runbook', () => {
  const anchors = Object.values({ ...runbookOfCheck, ...runbookOfBuiltIn });
  expect([...sections.keys()]).toEqual(expect.arrayContaining(anchors));
});

it('a finding marks its member and its figure, but not the members that notice it', () => {
  const cluster = reportsOf();
  cluster.check('c', 'storage');
  for (const name of ['transport', 'replication-lag']) cluster.check('a', name);
  expect(findingOn(cluster.member('c'), 'Sync p99')).toMatchObject({ name: 'storage' });
  expect(findingOn(cluster.member('c'), 'Loop p99')).toBeUndefined();
  expect(ownFindingsOf(cluster.member('a'))).toEqual([]);
});

it('the lag includes entries that are not applied, also on the leader', () => {
  const cluster = reportsOf();
  Object.assign(cluster.reports.a.stats, { commitIndex: 130, lastApplied: 2 });
  expect(lagOf(cluster.member('a'))).toBe('128 not applied');
});

it('a high figure is marked although its check passes', () => {
  const cluster = reportsOf();
  Object.assign(cluster.reports.a.stats, { storageSyncP99Ms: 921, loopDelayP99Ms: 20, avgApplyLatencyMs: 826 });
  const marked = ['Sync p99', 'Loop p99', 'Mean write', 'Lag'].filter((name) => excessOf(cluster.member('a'), name));
  expect(marked).toEqual(['Sync p99', 'Mean write']);
});

it.each([
  [250, {}, 250],
  [105, {}, undefined],
  [250, { heartbeatIntervalMs: 500 }, undefined],
  [250, { stats: { loopDelayP99Ms: 300 } }, undefined],
])('a round trip of %i ms to a member with %o is slow: %s', (roundTripMs, { stats, ...settings }, expected) => {
  const cluster = reportsOf();
  for (const link of cluster.reports.a.links) link.roundTripMs = roundTripMs;
  Object.assign(Object.assign(cluster.reports.b, settings).stats, stats);
  expect(slowRoundTripOf(cluster.member('a'), cluster.member('b'))).toBe(expected);
});

it('all text is escaped, and the value of a field is not', () => {
  escapeAllText();
  const name = 'web\u202e-1\x1b';
  const shown = 'web\\u202e-1\\u001b';
  expect(h('td', { title: name }, name, [name]).props).toEqual({ title: shown, children: [shown, [shown]] });
  expect(h(Fragment, null, name).props.children).toBe(shown);
  expect(h('input', { value: name }).props.value).toBe(name);
});
