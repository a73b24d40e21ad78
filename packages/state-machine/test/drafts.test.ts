/** What a handler sees of its own changes, and how much one call may add. */
import { expect, it } from 'vitest';
import { defineStateMachine } from '../src/index.ts';
import { legacyMachineOf, machineOf } from './support/machine.ts';

const sparse = (length) => Object.assign([], { length });

it('a handler can take back a change, append by index, and find a member that is an object', () => {
  const machine = machineOf({ n: 1, list: [], members: new Set([{}, new Date(0)]) });
  const seen = machine.apply((state) => {
    state.n = 2;
    state.n = 1;
    state.list[0] = 'first';
    const found = [...state.members].map((member) => state.members.has(member));
    return [state.list.length, Reflect.deleteProperty(state.list, 'length'), found];
  });
  expect([seen, machine.state()]).toMatchObject([[1, false, [true, true]], { n: 1, list: ['first'] }]);
});

it('getOrInsert and getOrInsertComputed work as on a Map, and are undone with their command', () => {
  const initial = () => ({
    lists: new Map([
      ['old', [1]],
      ['empty', undefined],
    ]),
  });
  const handler = ({ lists }) => {
    lists.getOrInsert('old', []).push(2);
    lists.getOrInsert('new', []).push(3);
    lists.getOrInsertComputed('new', () => expect.unreachable()).push(4);
    lists.getOrInsertComputed(-0, (key) => [key, lists.set(key, 'replaced').size]);
    return lists.getOrInsert('empty', 5);
  };
  const [machine, plain] = [machineOf(initial()), initial()];
  expect(() => machine.apply((state) => handler(state).fails)).toThrow();
  expect(() => machine.apply(({ lists }) => lists.getOrInsertComputed('old', 1))).toThrow('needs a function');
  machine.query(handler);
  expect(machine.state()).toEqual(initial());
  expect([machine.apply(handler), machine.state()]).toEqual([handler(plain), plain]);
});

it('a drafted collection has its own form of every built-in method', () => {
  machineOf({ all: [new Map(), new Set()] }).query(({ all }) => {
    for (const draft of all) {
      const prototype = Object.getPrototypeOf(draft);
      const names = Object.getOwnPropertyNames(prototype).filter((name) => name !== 'size');
      expect(names.filter((name) => draft[name] === prototype[name])).toEqual(['constructor']);
    }
  });
});

it.each([
  Temporal.Instant.fromEpochMilliseconds(0),
  new globalThis.Float16Array(1),
  [].values().drop(0),
  new DisposableStack(),
])('a built-in type that cannot be stored is rejected in the state, a result and a payload: %#', (value) => {
  const machine = machineOf({});
  expect(() => machine.apply((state) => void Object.assign(state, { value }))).toThrow('state.value');
  expect(() => machine.apply(() => ({ value }))).toThrow('result.value');
  const { codec } = defineStateMachine({ initial: {}, commands: { put() {} } }).create();
  expect(() => codec.encode({ type: 'put', payload: { value } })).toThrow('payload.value');
});

it('a call may add a million holes, whatever earlier calls have added', () => {
  const machine = machineOf({ list: [] });
  expect(() => machine.apply(({ list }) => Reflect.set(list, 'length', 1_000_001))).toThrow('is too large');
  for (const length of [999_990, 1_999_980]) machine.apply(({ list }) => Reflect.set(list, 'length', length));
  expect(machine.apply(({ list }) => list.push(1))).toBe(1_999_981);
});

it('in the first edition, a call may add a million holes and repeated values, whatever earlier calls have added', () => {
  const machine = legacyMachineOf({});
  const add = (name, repeats) => {
    // Each repetition of the set counts its member twice: as a key, and as the value of that.
    const value = [sparse(999_990), ...Array(1 + repeats).fill(new Set([{}]))];
    machine.apply((state) => void Object.assign(state, { [name]: value }));
  };
  expect(() => add('a', 6)).toThrow('is too large');
  for (const name of 'ab') add(name, 5);
  expect(machine.query(({ a, b }) => a.length + b.length)).toBe(14);
  machine.apply(({ a, b }) => a[0].push(1) + b[0].push(1));
});

it('a result keeps an object that it has twice as one', () => {
  const [first, second] = machineOf({}).query(() => Array(2).fill({}));
  expect(first).toBe(second);
});

it('a remote client rejects a payload that cannot be stored', () => {
  const { codec } = defineStateMachine({ initial: {}, commands: {} }).create();
  const invalid = expect.objectContaining({ code: 'RAFT_INVALID_COMMAND' });
  expect(() => codec.remote.encode({ type: 'a', payload: () => {} })).toThrow(invalid);
});

it('a Map with a property called length is rejected, because a snapshot would lose that', () => {
  const map = Object.assign(new Map(), { length: 1 });
  expect(() => machineOf({}).apply((state) => void Object.assign(state, { map }))).toThrow("extra property 'length'");
});

it('the error for a definition lists its problems', async () => {
  const define = async () => defineStateMachine({ initial: 0, version: 1.5, commands: {} });
  const problems = ['initial must be', 'version must be'].map((text) => expect.stringContaining(text));
  await expect(define()).rejects.toHaveProperty('details.problems', problems);
});

it('a record that a command has only read counts as repeated in a second place, and closes a cycle in itself', () => {
  const machine = machineOf({ rows: [{ holes: sparse(600_000) }, { inner: {} }] });
  const repeat = (state) => void state.rows.push(state.rows[0], state.rows[0]);
  expect(() => machine.apply(repeat)).toThrow('state.rows.3.holes is too large');
  const nest = ({ rows }) => void Object.assign(rows[1].inner, { row: rows[1] });
  expect(() => machine.apply(nest)).toThrow('state.rows.1.inner.row closes a cycle');
});

it('a result keeps a record as one if it has the record both alone and in its list', () => {
  const [row, rows] = machineOf({ rows: [{}] }).apply((state) => [state.rows[0], state.rows]);
  expect(rows[0]).toBe(row);
});
