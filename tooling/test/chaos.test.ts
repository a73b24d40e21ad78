import { describe, expect, it, vi } from 'vitest';
import { jobProblems } from '../chaos/jobs.mjs';
import { judge, lostWrites } from '../chaos/judge.mjs';
import { Load } from '../chaos/load.mjs';
import { Orders } from '../chaos/orders.mjs';
import { Dice, plan } from '../chaos/plan.mjs';
import { runRound } from '../chaos/rounds.mjs';

vi.mock('node:timers/promises', () => ({ setTimeout: async () => {} }));

const write = { client: 1, input: { op: 'set', key: 'k', value: 1 }, outcome: 'ok', invokedAt: 0, returnedAt: 1 };
const emptyRead = { client: 2, input: { op: 'get', key: 'k' }, outcome: 'ok', invokedAt: 2, returnedAt: 3 };
const round = { faults: ['kill'], missed: [], healMs: 4_000, cpuWaitMs: 500 };
const limits = { healLimitMs: 4_000 };
const epoch = (terms, uuids = ['u']) => ({
  leaders: Object.entries(terms).map(([id, term]) => ({ id, term })),
  uuids: new Set(uuids),
});
const good = { history: [write], epochs: [epoch({ a: 1, b: 2 }), epoch({ a: 3 }, ['v'])], rounds: [round] };

describe('the judge of a chaos run', () => {
  it('accepts a correct run, in which an indeterminate write may be absent', () => {
    expect(judge(good, limits)).toEqual([]);
    expect(judge({ ...good, history: [{ ...write, outcome: 'indeterminate' }, emptyRead] }, limits)).toEqual([]);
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
    expect(judge({ ...good, ...change }, limits)).toEqual([expect.stringContaining(text)]);
  });

  it('allows for the time that processes waited for a CPU when asked to, and for no more', () => {
    const healedIn = (healMs) => judge({ ...good, rounds: [{ ...round, healMs }] }, { ...limits, allowCpuWait: true });
    expect(healedIn(4_500)).toEqual([]);
    expect(healedIn(4_501)).toEqual([expect.stringContaining('4501 ms after the heal')]);
  });

  it('finds acknowledged writes that are absent, changed or applied again', () => {
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((key) => ({ key, value: 1, version: 1 }));
    expect(lostWrites([a, b, c, d], [a, { ...c, value: 2 }, { ...d, version: 2 }])).toEqual([b, c, d]);
  });
});

describe('the audit of a node', () => {
  const stored = { key: 'ledger/0/1', value: 1, version: 7 };
  const failure = (indeterminate) => ({ error: { indeterminate } });

  async function audit(reply, entries) {
    const load = new Load(new Dice('test'));
    const node = { id: 'n1', call: async (method) => (method === 'set' ? reply : { value: entries }) };
    await load.append(node);
    await load.audit(node, 0);
  }

  it('accepts an acknowledged write that is present, and either outcome of an indeterminate one', async () => {
    await expect(audit({ value: stored }, [stored])).resolves.toBeUndefined();
    for (const entries of [[], [stored]]) await expect(audit(failure(true), entries)).resolves.toBeUndefined();
  });

  it('fails when an acknowledged write is absent or a rejected one is present', async () => {
    await expect(audit({ value: stored }, [])).rejects.toThrow('1 acknowledged writes are lost');
    await expect(audit(failure(false), [stored])).rejects.toThrow('reported as not applied');
  });
});

it.each([
  ['kill', { kill: async () => false }],
  ['pause', { setPaused: () => {} }],
])('a round in which %s does not affect the process reports it as missed', async (name, behaviour) => {
  const node = { id: 'n1', isUp: true, isResponsive: true, call: async () => ({ value: {} }), ...behaviour };
  const nothing = async () => {};
  const cluster = { nodes: [node], leader: async () => node, note: nothing, startAll: nothing, settle: nothing };
  const load = { round: 0, timeToWrite: async () => 1, audit: nothing };
  expect((await runRound(cluster, load, [name], 'seed')).missed).toEqual([name]);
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

it.each([
  [{}, undefined],
  [{ 'effects/2': undefined }, 'job 2 was pushed, and is lost'],
  [{ 'effects/2': 0 }, 'the effect of job 2 was applied 0 times'],
  [{ 'effects/2': 2 }, 'the effect of job 2 was applied 2 times'],
  [{ 'effects/3': 1 }, 'the push of job 3 was reported as not applied, but the job is there'],
  [{ 'order/g/a': 2, 'order/g/b': 1 }, 'the 2 jobs of group g finished in the order 2,1'],
  [{ 'order/g/b': undefined }, 'the 2 jobs of group g finished in the order 1'],
])('the audit of jobs finds in a map with %j: %s', (changes, problem) => {
  const map = { 'effects/1': 1, 'effects/2': 1, 'order/g/a': 1, 'order/g/b': 2, 'pushed/g': 2, ...changes };
  const entries = Object.entries(map).flatMap(([key, value]) =>
    value === undefined ? [] : { key: `jobs/${key}`, value },
  );
  expect(jobProblems(entries, ['1', '2'], new Set('3'))[0]).toBe(problem);
});

describe("the orders of the services' definition", () => {
  const ids = ['0', '1'];
  const violationsOf = (changes) => {
    const orders = new Orders();
    orders.acknowledged.add('0');
    return orders.violations({ placed: ids, events: ids, shipped: ids, jobs: ids, ...changes });
  };

  it('may include one that was never acknowledged, if it has all its effects', () => {
    expect(violationsOf({})).toEqual([]);
  });

  it.for([
    ['lacks the acknowledged orders 0', { placed: ['1'], events: ['1'], shipped: ['1'], jobs: ['1'] }],
    ['repeated in "placed"', { placed: [...ids, '1'] }],
    ['repeated in "shipped"', { shipped: [...ids, '0'] }],
    ['"events" differs from the state in the orders 1', { events: ['0'] }],
    ['"jobs" differs from the state in the orders 2', { jobs: [...ids, '2'] }],
  ])('give the violation: %s', ([text, changes]) => {
    expect(violationsOf(changes)).toEqual([expect.stringContaining(text)]);
  });
});
