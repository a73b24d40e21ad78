/** The first edition, with which old logs replay. */
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { legacyMachineOf as machineOf } from './support/machine.ts';
import { scriptOf } from './support/scripts.ts';

const initial = () => ({ a: [], b: new Map(), c: new Set() });
/** Unlike `toEqual`, this tells the order of keys and members. */
const show = (value) => inspect(value, { depth: null, breakLength: Number.POSITIVE_INFINITY });
const steps = fc.array(
  fc.record({
    seed: fc.noBias(fc.nat()),
    kind: fc.noBias(fc.constantFrom('apply', 'apply', 'apply', 'throw', 'unsupported', 'query', 'restore')),
  }),
  { minLength: 30, maxLength: 60 },
);

/** What holds between commands: each path has its own containers, while dates and bytes stay shared. Holes are filled. */
function separated(value) {
  if (typeof value !== 'object' || value === null || value instanceof Date || value instanceof Uint8Array) return value;
  if (value instanceof Map) return new Map([...value].map(separated));
  if (value instanceof Set) return new Set([...value].map(separated));
  if (Array.isArray(value)) return Array.from(value, separated);
  const copy = Object.create(Object.getPrototypeOf(value));
  return Object.assign(copy, Object.fromEntries(Object.entries(value).map(separated)));
}

/** Runs a step that must leave no trace. */
function attempt(machine, kind, script) {
  if (kind === 'query') return void machine.query(script);
  const failing = (state) => {
    script(state);
    if (kind === 'throw') throw new Error('on purpose');
    return new WeakMap();
  };
  expect(() => machine.apply(failing)).toThrow(/on purpose|WeakMap/);
}

it('commands do what they do to plain values, whatever failures, queries and restores come between', async () => {
  const property = fc.property(steps, async (list) => {
    let machine = machineOf(initial());
    let model = initial();
    for (const { seed, kind } of list) {
      const script = scriptOf(seed, { objectKeys: true, withoutPrototype: true });
      if (kind === 'restore') machine = await machine.restored();
      else if (kind !== 'apply') attempt(machine, kind, script);
      else {
        expect(show(separated(machine.apply(script)))).toBe(show(separated(script(model))));
        model = separated(model);
      }
      expect(show(separated(machine.state()))).toBe(show(model));
    }
    expect(machine.digest()).toBe(machineOf(model).digest());
  });
  await fc.assert(property, { seed: 1, numRuns: rounds(120) });
});

/** A snapshot also tells which objects are shared. Its last element depends on the member's `initial`. */
const stored = async (machine) => JSON.parse(await machine.snapshot()).slice(0, -1);

it('a member that restores a snapshot before each command stays equal to one that applies the log', async () => {
  const property = fc.property(steps, async (list) => {
    const applying = machineOf(initial());
    let restoring = machineOf(initial());
    for (const { seed, kind } of list) {
      const script = scriptOf(seed, { byIdentity: true, objectKeys: true, withoutPrototype: true });
      restoring = await restoring.restored();
      if (kind === 'apply' || kind === 'restore') {
        expect(show(applying.apply(script))).toBe(show(restoring.apply(script)));
      } else attempt(applying, kind, script);
      expect([await stored(applying), applying.digest()]).toEqual([await stored(restoring), restoring.digest()]);
    }
  });
  await fc.assert(property, { seed: 2, numRuns: rounds(120) });
});

const rowsOf = { list: (list) => list, map: (map) => [...map.values()], set: (set) => [...set], record: Object.values };
/** Each reads all rows, and then changes, moves or shares a few. */
const searches = {
  change: (_, rows, n) => rows.find(({ id }) => id >= n)?.inner.tags.push(n),
  filter: (state, rows, n) => Object.assign(state, { list: rows.filter(({ id }) => id % 7 !== n % 7) }).list.length,
  sort: (state, _, n) => state.list.sort((a, b) => ((a.id * n) % 11) - ((b.id * n) % 11))[0],
  share: (state, rows, n) => state.map.set(n, rows.findLast(({ inner }) => inner.tags.length <= n) ?? rows[0]).size,
  shareInner: (state, rows, n) => Object.assign(state.record, { [`k${n}`]: { id: n, inner: rows.at(-1).inner } }),
  move: (state, rows, n) => state.list.push(...state.list.splice(rows.filter(({ id }) => id < n).length, 2)),
  touchDate: (_, rows, n) => rows.map(({ inner }) => inner.at)[n % rows.length].setTime(n),
};

it('commands that search collections do what they do to plain values, and give out no part of the state', async () => {
  const rows = () => Array.from({ length: 20 }, (_, id) => ({ id, inner: { tags: [], at: new Date(id) } }));
  const filled = () => ({
    list: rows(),
    map: new Map(rows().entries()),
    set: new Set(rows()),
    record: Object.fromEntries(rows().map((row) => [`k${row.id}`, row])),
  });
  const step = fc.record({
    search: fc.constantFrom(...Object.values(searches)),
    source: fc.constantFrom('map', 'set', 'record', 'list'),
    n: fc.nat(20),
    kind: fc.constantFrom('apply', 'apply', 'apply', 'apply', 'throw', 'unsupported', 'query', 'restore'),
  });
  const property = fc.property(fc.array(fc.noBias(step), { minLength: 15, maxLength: 25 }), async (list) => {
    let machine = machineOf(filled());
    let model = filled();
    for (const { search, source, n, kind } of list) {
      const script = (state) => {
        const found = rowsOf[source](state[source]);
        return found.length === 0 ? [] : [search(state, found, n), found[n % found.length]];
      };
      if (kind === 'restore') machine = await machine.restored();
      else if (kind !== 'apply') attempt(machine, kind, script);
      else {
        const result = machine.apply(script);
        expect(result).toEqual(script(model));
        result[1]?.inner.tags.push('changed by the caller');
        model = separated(model);
      }
      expect(machine.digest()).toBe(machineOf(model).digest());
    }
  });
  await fc.assert(property, { seed: 3, numRuns: rounds(60) });
});
