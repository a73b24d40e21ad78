import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { metrics } from '../src/index.js';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const names = Object.keys(metrics);

/** The metric names in a text, without the prefix and without histogram suffixes. */
function namesIn(text: string, prefix: string): string[] {
  const found = [...text.matchAll(new RegExp(`${prefix}([a-z_]+)`, 'g'))].map(([, name]) => name!);
  return [...new Set(found.map((name) => name.replace(/_bucket$/, '')))].sort();
}

describe('the operator documents', () => {
  it('docs/reference/metrics.md has every metric, and no other', () => {
    const rows = [...read('docs/reference/metrics.md').matchAll(/^\| `([a-z_]+)`/gm)].map(([, name]) => name);
    expect(rows).toEqual(names);
  });

  it('the dashboard shows every metric, and no other', () => {
    expect(namesIn(read('examples/grafana/consensus-dashboard.json'), '\\$\\{prefix\\}')).toEqual([...names].sort());
  });

  it('the alerts use only metrics that exist', () => {
    expect(names).toEqual(
      expect.arrayContaining(namesIn(read('examples/prometheus/alerts.yml').replace(/^#.*$/m, ''), 'raft_')),
    );
  });
});
