import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { runbookOfCheck, runbookOfSlowness } from '../../../packages/admin-http/src/cluster/findings.js';
import { reportsOf } from '../../../packages/admin-http/test/support/reports.js';
import { findingOn, lagOf, ownFindingsOf } from '../src/member/measures.js';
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
  const anchors = Object.values({ ...runbookOfCheck, ...runbookOfSlowness });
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
