import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bytesOf, cut } from '../../../../tooling/vitest/kv-machine.ts';
import { KvStateMachine } from '../../src/index.ts';
import { upgraded } from './history-setup.ts';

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

it('after random transactions and snapshot restores, reads and watch events reproduce the state at every past revision', async () => {
  const commands = fc.array(fc.tuple(fc.array(step, { maxLength: 4 }), fc.boolean()), { maxLength: 15 });
  const property = fc.asyncProperty(commands, range, async (all, asked) => {
    const straight = upgraded();
    let machine = upgraded();
    const states = new Map();
    let index = 1;
    for (const [clusterTime, [then, restores]] of all.entries()) {
      for (const one of [straight, machine]) one.onWake({ index: index + 1, clusterTime });
      states.set(++index, machine.query({ type: 'range' }).entries);
      for (const one of [straight, machine])
        one.apply({ index: index + 1, clusterTime, command: { type: 'txn', then } });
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
