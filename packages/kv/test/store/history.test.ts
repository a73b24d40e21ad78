import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { bytesOf, cut } from '../../../../tooling/vitest/kv-machine.ts';
import { KvStateMachine } from '../../src/index.ts';

function upgraded() {
  const machine = new KvStateMachine();
  machine.onVersionChange({ index: 1 });
  return machine;
}

const key = fc.constantFrom('a', 'a/1', 'a/2', 'a0', 'b', '😀', '\uffff');

const step = fc.oneof(
  fc.record({ type: fc.constant('set'), key, value: fc.nat(9) }),
  fc.record({ type: fc.constant('set'), key, value: fc.nat(9), ttlMs: fc.integer({ min: 1, max: 8 }) }),
  fc.record({ type: fc.constant('delete'), key }),
  fc.record({ type: fc.constant('deleteRange'), prefix: key }),
);

const range = fc.record({ prefix: key, start: key, end: key, after: key, reverse: fc.boolean() }, { requiredKeys: [] });

function select(entries, { prefix = '', start = '', end, after, reverse }) {
  const isPast = (name) => after === undefined || (reverse ? name < after : name > after);
  const found = entries.filter(({ key }) => key.startsWith(prefix) && key >= start && !(key >= end) && isPast(key));
  return reverse ? found.reverse() : found;
}

it('pages backwards through a deep tree', () => {
  const machine = upgraded();
  const keys = Array.from({ length: 5_000 }, (_, i) => String(10_000 + i));
  for (const [i, key] of keys.entries()) machine.apply({ index: i + 2, command: { type: 'set', key, value: 1 } });
  for (const end of [0, 1, 64, 65, 4_096, 4_097, 4_999]) {
    const { entries } = machine.query({ type: 'range', end: keys[end], reverse: true, limit: 70 });
    expect(entries.map(({ key }) => key)).toEqual(keys.slice(Math.max(0, end - 70), end).reverse());
  }
});

it.each([
  [2, 9, 20],
  [3, 100, 120],
])(
  'at version %i keeps its history within the limit of bytes, but never splits a revision',
  (version, before, after) => {
    const machine = new KvStateMachine();
    machine.onVersionChange({ index: 1, version });
    let index = 1;
    const apply = (command) => machine.apply({ index: ++index, clusterTime: 0, command });
    apply({ type: 'limitHistory', maxBytes: 1_000 });
    for (let i = 0; i < 100; i++) apply({ type: 'set', key: String(i % 20), value: 'x'.repeat(97) });
    expect(machine.query({ type: 'history' })).toMatchObject({ changes: before, oldestRevision: index - 8 });
    apply({ type: 'txn', then: [{ type: 'deleteRange', prefix: '' }] });
    expect(machine.query({ type: 'history' })).toMatchObject({ changes: after, oldestRevision: index });
  },
);

it('at application version 2, a snapshot excludes writes that are applied after snapshot() is called but before it is read', async () => {
  const machine = upgraded();
  const write = (index) =>
    machine.apply({
      index,
      clusterTime: 0,
      command: { type: 'txn', then: [{ type: 'set', key: 'k', value: index, ttlMs: 5 }] },
    });
  write(2);
  const before = await bytesOf(machine.snapshot());
  const captured = machine.snapshot();
  write(3);
  expect(await bytesOf(captured)).toEqual(before);
});

it('after random transactions and snapshot restores, reads and watch events reproduce the state at every past revision', {
  tags: ['variant'],
}, async () => {
  const commands = fc.array(fc.tuple(fc.array(step, { maxLength: 4 }), fc.boolean()), { maxLength: 15 });
  const property = fc.property(commands, range, async (all, asked) => {
    const straight = upgraded();
    let machine = upgraded();
    const states = new Map();
    let index = 1;
    for (const [clusterTime, [then, restores]] of all.entries()) {
      for (const one of [straight, machine]) one.onWake({ index: index + 1, clusterTime });
      states.set(++index, machine.query({ type: 'range' }).entries);
      for (const one of [straight, machine]) {
        one.apply({ index: index + 1, clusterTime, command: { type: 'txn', then } });
      }
      states.set(++index, machine.query({ type: 'range' }).entries);
      if (!restores) continue;
      const bytes = await bytesOf(machine.snapshot());
      machine = new KvStateMachine();
      await machine.restore(cut(bytes, [7]), { version: 2, index });
    }
    expect(machine.digest()).toEqual(straight.digest());
    expect(await bytesOf(machine.snapshot())).toEqual(await bytesOf(straight.snapshot()));
    const { events } = machine.openWatch({ prefix: '' }, { from: 0, notify() {} }).take();
    for (const [revision, entries] of states) {
      expect(machine.query({ type: 'range', ...asked, revision }).entries).toEqual(select(entries, asked));
      const { prefix, start, end } = asked;
      expect(machine.query({ type: 'count', prefix, start, end, revision })).toBe(
        select(entries, { prefix, start, end }).length,
      );
      const latest = new Map(events.filter(({ version }) => version <= revision).map((event) => [event.key, event]));
      const present = [...latest.values()]
        .filter(({ type }) => type === 'put')
        .sort((a, b) => (a.key < b.key ? -1 : 1));
      expect(present).toEqual(entries.map(({ key, value, version }) => ({ type: 'put', key, value, version })));
    }
  });
  await fc.assert(property, { numRuns: 150 });
});
