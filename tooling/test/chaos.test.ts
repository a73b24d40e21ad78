import { describe, expect, it } from 'vitest';
import { judge, lostWrites } from '../chaos/judge.mjs';
import { plan } from '../chaos/plan.mjs';

const write = { client: 1, input: { op: 'set', key: 'k', value: 1 }, outcome: 'ok', invokedAt: 0, returnedAt: 1 };
const emptyRead = { client: 2, input: { op: 'get', key: 'k' }, outcome: 'ok', invokedAt: 2, returnedAt: 3 };
const round = { faults: ['kill'], missed: [], healMs: 4_000 };
const epoch = (terms, uuids = ['u']) => ({
  leaders: Object.entries(terms).map(([id, term]) => ({ id, term })),
  uuids: new Set(uuids),
});
const good = { history: [write], epochs: [epoch({ a: 1, b: 2 }), epoch({ a: 3 }, ['v'])], rounds: [round] };

describe('the judge of a chaos run', () => {
  it('accepts a correct run, in which an indeterminate write may be absent', () => {
    expect(judge(good, 4_000)).toEqual([]);
    expect(judge({ ...good, history: [{ ...write, outcome: 'indeterminate' }, emptyRead] }, 4_000)).toEqual([]);
  });

  it.each([
    ['not linearizable', { history: [write, emptyRead] }],
    ['no operation succeeded', { history: [] }],
    ['two leaders in term 1', { epochs: [epoch({ a: 1, b: 1 })] }],
    ['several clusters', { epochs: [epoch({ a: 1 }, ['u', 'v'])] }],
    ['after a restore', { epochs: [epoch({ a: 2 }), epoch({ a: 2 })] }],
    ['kill had no effect', { rounds: [{ ...round, missed: ['kill'] }] }],
    ['4001 ms after the heal', { rounds: [{ ...round, healMs: 4_001 }] }],
    ['no round', { rounds: [] }],
  ])('reports: %s', (text, change) => {
    expect(judge({ ...good, ...change }, 4_000)).toEqual([expect.stringContaining(text)]);
  });

  it('finds acknowledged writes that are absent, changed or applied again', () => {
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((key) => ({ key, value: 1, version: 1 }));
    expect(lostWrites([a, b, c, d], [a, { ...c, value: 2 }, { ...d, version: 2 }])).toEqual([b, c, d]);
  });
});

it('a chaos schedule follows from its seed, and gives every fault a turn before any has a second', () => {
  const names = ['kill', 'pause', 'partition', 'churn', 'lost-disk'];
  const first = (seed) => {
    const rounds = plan(seed, names);
    return names.map(() => rounds.next().value);
  };
  expect(first(1)).toEqual(first(1));
  expect(first(1)).not.toEqual(first(2));
  expect(new Set(first(1).map(([name]) => name))).toEqual(new Set(names));
});
