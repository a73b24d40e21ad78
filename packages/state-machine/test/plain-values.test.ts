/** A handler gives what it would give on plain values, or its command is rejected with the cause and the remedy. */
import assert from 'node:assert';
import { inspect, isDeepStrictEqual } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import { copy } from '../src/index.ts';
import { entry, legacyMachineOf, machineOf } from './support/machine.ts';

const show = (value) => inspect(value, { depth: null, maxArrayLength: null });
const range = (length) => Array.from({ length }, (_, n) => n);
const initial = () => ({
  list: [{ n: 0 }, { n: 1 }, { n: 2 }, { n: 3 }],
  map: new Map(Object.entries({ a: { tags: new Set([1]) }, b: { tags: new Set([2]) } })),
  numbers: new Map([[1, 1]]),
  set: new Set([1]),
  at: new Date(1),
});

function expectRejected(handler, message, state = initial()) {
  const machine = machineOf(state);
  const digest = machine.digest();
  expect(() => machine.apply(handler)).toThrow(
    expect.objectContaining({ name: 'CommandRejected', message: expect.stringMatching(message) }),
  );
  expect([machine.state(), machine.digest()]).toEqual([state, digest]);
}

it.each([
  ({ list }) => [
    delete list[1],
    1 in list,
    delete list[9],
    list.length,
    list.filter(() => true),
    list.shift(),
    list.shift(),
  ],
  ({ list }) => [
    list.splice(),
    list.splice(undefined, 1),
    list.splice('1', -1, 7),
    list.splice(-2),
    list.splice(9, 1, 8),
  ],
  ({ list }) => [list.unshift(), list.unshift(1, 2), list.splice(1, 9), list.shift(), list.shift(), list.push(3)],
  ({ list }) => list.shift.call([5]),
  ({ list }) => list.forEach((item, index) => void (item.n % 2 === 0 && list.splice(index, 1))),
  ({ list }) => [list.indexOf(list.at(-1)), list.includes(list.shift()), list.indexOf(list[1])],
  ({ numbers }) => numbers.forEach((_, key) => void (key < 5 && numbers.set(key + 1, key))),
  ({ numbers }) => Array.from(numbers.set(2, 2).keys(), (key) => [key, numbers.delete(2)]),
  ({ set }) => set.forEach((n) => void (n < 5 && set.add(n + 1).delete(n))),
  (state) => void Object.assign(state, { list: state.list.filter(({ n }) => n > 1), first: state.list[0] }),
  (state) => [state.list.push(state.map.get('a')), state.map.delete('a')],
  (state) => [state.list.push(copy(state.map)), state.list.at(-1).get('a').tags.add(5).size],
  (state) => [isDeepStrictEqual(state.list[0], { n: 0 }), isDeepStrictEqual(copy(state.set), new Set([2]))],
  ({ list }) => [
    isDeepStrictEqual(list, initial().list),
    isDeepStrictEqual([], list),
    isDeepStrictEqual(list[0], list[1]),
  ],
  (state) => [String(state.map), JSON.stringify(state), Object.prototype.toString.call(state.list)],
])('a handler sees and leaves what it would with plain values: %s', (handler) => {
  const [machine, plain] = [machineOf(initial()), initial()];
  expect(show([machine.apply(handler), machine.state()])).toBe(show([handler(plain), plain]));
});

describe('an object in two places', () => {
  it.each([
    [
      (state) => state.list.push(state.map.get('a')),
      /(state.map.a|state.list.4) is the same object as (state.map.a|state.list.4).*copy/,
    ],
    [(state) => state.list.push({ ...state.map.get('a') }), /state.list.4.tags/],
    [(state) => state.list.push(...Array(2).fill([])), /state.list.5 is the same object as state.list.4/],
    [(state) => state.set.add(state.list[0]).size, /is the same object as/],
    [(state) => state.list.copyWithin(0, 3).length, /state.list.[03]/],
  ])('is rejected with both paths: %s', (handler, message) => expectRejected(handler, message));

  it('is refused in initial', () => {
    const order = {};
    const message = expect.stringContaining('initial.open.0 is the same object as initial.byId.1');
    expect(() => machineOf({ byId: new Map([[1, order]]), open: [order] })).toThrow(
      expect.objectContaining({ code: 'RAFT_INVALID_CONFIG', message }),
    );
  });

  it('stays one if it is a date, also across a snapshot', async () => {
    const machine = machineOf(initial());
    machine.apply((state) => void Object.assign(state.list[0], { at: state.at }));
    for (const one of [await machine.restored(), machine]) {
      one.apply(({ at }) => at.setTime(9));
      expect(one.query(({ at, list }) => [list[0].at === at, list[0].at])).toEqual([true, new Date(9)]);
    }
  });

  it('that the first edition has stored is two objects afterwards', () => {
    const machine = legacyMachineOf({ a: { n: 0 } });
    machine.apply((state) => void Object.assign(state, { b: state.a }));
    machine.raiseEdition();
    machine.apply(({ a }) => a.n++);
    expect(machine.state()).toEqual({ a: { n: 1 }, b: { n: 0 } });
  });
});

describe('copy', () => {
  it('has the changes so far, and shares nothing', () => {
    const machine = machineOf(initial());
    machine.apply((state) => {
      state.at.setTime(2);
      state.list.shift();
      state.old = copy(state);
      state.at.setTime(3);
      state.list[0].n = 9;
    });
    expect(machine.state().old).toEqual({ ...initial(), at: new Date(2), list: initial().list.slice(1) });
  });

  it('makes two objects of one, and rejects what a state cannot hold', () => {
    const [first, second] = copy(Array(2).fill({}));
    expect(first).not.toBe(second);
    expect(() => copy({ a: new URL('http://a') })).toThrow('value.a is an instance of URL');
  });

  it('is what the error of structuredClone advises', () => {
    const handler = (state) => structuredClone(state.list);
    expectRejected(handler, /proxies, so call copy/);
    expect(() => machineOf(initial()).query(handler)).toThrow('proxies, so call copy');
  });
});

it.each([
  ({ map }) => isDeepStrictEqual(map.get('a'), map.get('b')),
  ({ set }) => isDeepStrictEqual(new Set([1]), set),
  ({ numbers }) => assert.deepEqual(numbers, new Map([[1, 1]])),
])('a comparison that Node would get wrong is rejected: %s', (handler) =>
  expectRejected(handler, /cannot compare; compare copy/),
);

it('a clone that lodash would leave empty is rejected', () => {
  // lodash makes the empty clone in a function of this name, and fills it only if `util.types` knows the original.
  const initCloneByTag = (original) => new original.constructor();
  const cloneIn = (state, original) => void state.list.push(initCloneByTag(original));
  expectRejected((state) => cloneIn(state, state.numbers), /state.numbers .*lodash cannot clone; call copy/);
  expectRejected((state) => cloneIn(state, state.map.get('a').tags), /state.map.a.tags .*lodash cannot clone/);
  const legacy = legacyMachineOf(initial());
  legacy.apply((state) => cloneIn(state, state.numbers));
  expect(legacy.state().list.at(-1)).toEqual(new Map());
});

it('a loop over a Map that would never end is rejected', () => {
  const rename = ({ numbers }) => numbers.forEach((value, key) => void numbers.set(key + 1, value).delete(key));
  expectRejected(rename, /state.numbers has a loop.*\[\.\.\.map\]/);
});

describe('a result', () => {
  const account = () => ({ balance: 0, log: [], users: new Map() });

  it.each([
    (state) => ({ ...state, balance: 500 }),
    (state) => ({ ...state, log: [...state.log, 1] }),
    (state) => ({ ...state, owner: 'ann' }),
    (state) => state.users.set(1, 1) && { ...state, balance: 500 },
    ({ balance, log, users }) => ({ balance: balance + 1, log, users }),
  ])('that is a new state is rejected: %s', (handler) =>
    expectRejected(handler, /returns a new state.*assign to state/, account()),
  );

  it('of a handler that has listed an empty state is rejected with a remedy that works there', () => {
    expectRejected((state) => ({ ...state, ann: 1 }), /assign to state.ann, or return null or an array/, {});
    expect(machineOf({}).apply((state) => [{ size: Object.keys(state).length }])).toEqual([{ size: 0 }]);
  });

  it('that is a new state fails a migration', () => {
    const { stateMachine } = machineOf(account(), { version: 2, migrate: { 2: (state) => ({ ...state, limit: 1 }) } });
    expect(() => stateMachine.raftHooks.tryMigration({ ...entry(), version: 2, previousVersion: 1 })).toThrow(
      'state.limit',
    );
  });

  it.each([
    (state) => ({ ...state }),
    (state) => copy(state),
    (state) => ({ balance: state.balance }),
    (state) => ({ isBooked: false, balance: state.balance - 5 }),
    (state) => ({ balance: `${state.balance} EUR` }),
    (state) => ({ balance: state.balance++ }),
    (state) => [{ ...state }, state.balance++][0],
    (state) => ++state.balance && { ...state, isBooked: true },
    (state) => Object.assign(state, { balance: 5 }),
  ])('may have the fields of the state: %s', (handler) => {
    expect(machineOf({ balance: 0 }).apply(handler)).toEqual(handler({ balance: 0 }));
  });

  it.each([
    (state) => Object.assign(state, { balance: 0 }) && { ...state, isBooked: true },
    (state) => !state.users.delete('ann') && { ...state, users: [...state.users] },
    (state) => ({ ...state, taken: state.log.splice(0) }),
  ])('is not taken for a new state after a write that has changed nothing: %s', (handler) => {
    expect(machineOf(account()).apply(handler)).toEqual(handler(account()));
  });

  it('that is a new state is also rejected after a timer was set', () => {
    const commands = {
      note(state, _payload, _entry, tx) {
        tx.after(1, 'note');
        return { ...state, log: [1] };
      },
    };
    expect(() => machineOf(account(), { commands }).stateMachine.apply(entry('note'))).toThrow('returns a new state');
  });

  it.each([
    ({ numbers }) => numbers.set(1, 1),
    ({ map }) => map.get('a').tags.add(3),
    (state) => Object.assign(state, { at: new Date(2) }),
  ])('that is a whole collection by accident is rejected, however small that is: %s', (handler) =>
    expectRejected(handler, /returns the whole of state.*braces/),
  );

  it('may be a copy of a collection', () => {
    expect(machineOf(initial()).apply(({ set }) => copy(set.add(2)))).toEqual(new Set([1, 2]));
  });
});

it.each([
  ['shift', (list) => list.shift()],
  ['splice', (list) => list.splice(list.length >>> 1, 1)],
])('draining a list with %s takes work in proportion to its length', (_, takeOne) => {
  const length = 1_000;
  const machine = machineOf({ list: range(length).map((n) => ({ n })) });
  const spy = vi.spyOn(Map.prototype, 'set');
  machine.apply(({ list }) => {
    while (list.length > 0) takeOne(list);
  });
  const writes = spy.mock.calls.length;
  spy.mockRestore();
  expect(writes).toBeLessThan(3 * length);
  expect(machine.state()).toEqual({ list: [] });
});

it('draining a Set by its first member takes work in proportion to its size', () => {
  const size = 1_000;
  const machine = machineOf({ set: new Set(range(size)) });
  const spy = vi.spyOn(Set.prototype, 'has');
  const drained = machine.apply(({ set }) =>
    range(size).map(() => {
      const [first] = set;
      set.delete(first);
      return first;
    }),
  );
  const lookUps = spy.mock.calls.length;
  spy.mockRestore();
  expect(lookUps).toBeLessThan(20 * size);
  expect([drained, machine.state().set.size]).toEqual([range(size), 0]);
});

it('more items than a call can take as arguments are put before the stored ones', () => {
  const machine = machineOf({ list: [-1] });
  machine.apply(({ list }) => {
    for (const _ of range(3)) list.unshift(...range(9_000));
  });
  expect(machine.state().list).toEqual([...range(3).flatMap(() => range(9_000)), -1]);
});
