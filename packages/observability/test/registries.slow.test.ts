import { Registry } from '@prometheus-io/client';
import { expect, it } from 'vitest';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';
import { instrument } from '../src/index.js';
import { loneNode } from './support/lone-node.js';

it('a registry of @prometheus-io/client gets gauges, counters and histograms', async () => {
  const node = await loneNode();
  const registry = new Registry();
  const { stop } = instrument(node, { registry });
  await node.apply(null);
  await node.read(null);
  const page = await registry.metrics();
  stop();
  for (const name of ['is_leader', 'reads_total', 'operation_duration_seconds_count']) {
    expect(page).toMatch(new RegExp(`^raft_${name}\\{.*\\} 1$`, 'm'));
  }
});

it('the registries of both libraries compile, and keep their types', () => {
  expect(typeProblems(new URL('support/registries.ts', import.meta.url))).toEqual([]);
}, 120_000);
