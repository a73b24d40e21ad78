// biome-ignore-all lint/suspicious/noAssignInExpressions: the handlers are single assignments.
import { inspect } from 'node:util';
import { CommandRejected } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { defineStateMachine } from '../src/index.ts';
import { legacyMachineOf, machineOf } from './support/machine.ts';

const nested = (levels) => (levels === 0 ? 0 : [nested(levels - 1)]);
const withExtra = (value) => Object.assign(value, { extra: 1 });
const defined = (descriptor) => Object.defineProperty({}, 'a', descriptor);
const store = (value) => (state) => void (state.value = value);
const { codec } = defineStateMachine({ initial: {}, commands: {} }).create();

function cycle() {
  const map = new Map();
  return map.set('self', map);
}

function revoked() {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

/** Each has a value, and a change to it. */
const accepted = {
  numbers: [() => [-0, Number.NaN, Number.NEGATIVE_INFINITY, 2n ** 80n], (list) => list.reverse()],
  undefined: [() => ({ a: undefined }), (object) => delete object.a],
  'lone surrogates': [() => ({ '\ud800': '\udc00' }), (object) => (object['\ud800'] += '\ud800')],
  'keys of Object.prototype': [() => ({ toString: 1, hasOwnProperty: 2 }), (object) => (object.valueOf = 3)],
  'no prototype': [() => Object.assign(Object.create(null), { a: { n: 1 } }), (object) => object.a.n++],
  'a frozen object': [() => ({ a: Object.freeze({ n: 1 }) }), (object) => (object.a = { n: 2 })],
  'a sparse array': [() => Object.assign([], { 2: 'a', 5000: 'b' }), (list) => (list.length = 4)],
  'a date': [() => new Date(1), (date) => date.setUTCFullYear(2000)],
  'an invalid date': [() => new Date(Number.NaN), (date) => date.setTime(0)],
  'a Buffer': [() => Buffer.from('abc').subarray(1), (bytes) => bytes.write('x')],
  'a Uint8Array': [() => Uint8Array.of(1, 2), (bytes) => new DataView(bytes.buffer).setUint8(0, 9)],
  'the order of a Map': [() => new Map(Object.entries({ a: 1, b: 2 })), (map) => map.delete('a') && map.set('a', 1)],
  '__proto__ in a Map': [() => new Map([['__proto__', 1]]), (map) => map.set('__proto__', 2)],
  'an object as a key': [() => new Map([[{ n: 1 }, 1]]), (map) => map.forEach((_, key) => void key.n++)],
  'a date as a key': [() => new Map([[new Date(1), 1]]), (map) => [...map.keys()][0].setTime(2)],
  'an object in a Set': [() => new Set([{ n: 1 }, 2]), (set) => [...set][0].n++],
  'a descriptor': [() => ({ a: { n: 1 } }), (object) => Object.getOwnPropertyDescriptor(object, 'a').value.n++],
  '99 levels': [() => nested(99), (list) => list.push(1)],
};

describe.each(Object.entries(accepted))('%s', (_, [make, change]) => {
  it('is kept in the initial state, a payload, the state, a result and a snapshot', async () => {
    const machine = machineOf({});
    machine.apply(store(make()));
    const initial = machineOf({ value: make() });
    for (const one of [machine, initial, await machine.restored()]) {
      expect([one.state().value, one.digest()]).toStrictEqual([make(), initial.digest()]);
    }
    expect(codec.decode(codec.encode({ type: 'a', payload: make() })).payload).toStrictEqual(make());
  });

  it('changes only in a command that succeeds, and then changes the digest', async () => {
    const given = make();
    const kept = [];
    const machine = machineOf({});
    machine.apply(store(given));
    const snapshot = await machine.snapshot();
    const digest = machine.digest();
    const failing = (state) => {
      change(state.value);
      throw new CommandRejected('no', state.value);
    };
    expect(() => machine.apply(failing)).toThrow('no');
    machine.query((state) => change(state.value));
    kept.push(given, machine.state().value);
    kept.push(machine.apply((state) => state.value));
    for (const held of kept) change(held);
    expect(await machine.snapshot()).toBe(snapshot);

    const expected = make();
    change(expected);
    machine.apply((state) => void change(state.value));
    expect([(await machine.restored()).state().value, machine.digest() === digest]).toStrictEqual([expected, false]);
  });
});

const instances = [
  /a/g,
  new URL('http://a'),
  new Error('a'),
  Object(1),
  Object('a'),
  Object(1n),
  new WeakMap(),
  Promise.resolve(),
  new Float64Array(1),
  new Uint8ClampedArray(1),
  new ArrayBuffer(1),
  new SharedArrayBuffer(1),
  new DataView(new ArrayBuffer(1)),
  new (class Account {})(),
  new (class List extends Array {})(),
  new (class Table extends Map {})(),
  new (class Day extends Date {})(0),
  new (class Bytes extends Uint8Array {})(1),
  ...[Map, Set, Date, Array].map(({ prototype }) => Object.create(prototype)),
];

const rejected = [
  ...instances.map((value) => [`is an instance of ${value.constructor.name}`, () => value]),
  ['is a function', () => () => {}],
  ['is a symbol', () => Symbol('a')],
  ['has a prototype of its own', () => Object.create({ a: 1 })],
  ['is a Proxy', () => new Proxy({}, {})],
  ['is a Proxy', revoked],
  ['has the key Symbol(a)', () => ({ [Symbol('a')]: 1 })],
  ['has the key Symbol(a)', () => new Map([[Symbol('a'), 1]])],
  ['has the key __proto__', () => JSON.parse('{ "__proto__": 1 }')],
  ["has a getter or setter for 'a'", () => defined({ get: () => 1, enumerable: true })],
  ["has a getter or setter for 'a'", () => defined({ set() {}, enumerable: true })],
  ["has the non-enumerable property 'a'", () => defined({ value: 1 })],
  ...[[], new Map(), new Set()].map((value) => ["has the extra property 'extra'", () => withExtra(value)]),
  ...[new Date(0), Buffer.alloc(1)].map((value) => ['has an extra property', () => withExtra(value)]),
  ['is an instance of RegExp', () => new Map([[/a/, 1]])],
  ['closes a cycle', cycle],
  ['has more than 100 levels', () => nested(101)],
  ['is too large', () => new Array(2 ** 32 - 1)],
  ['is too large', () => new Array(1_000).fill('a'.repeat(1_000_000))],
];

it.each(rejected)('a value that %s is rejected everywhere, with its path (%#)', async (problem, make) => {
  const message = (root) => new RegExp(`${root}\\.value\\S* ${problem.replace(/[()]/g, '\\$&')}.*; \\w`);
  const machine = machineOf({ n: 0, at: new Date(0) });
  const before = await machine.snapshot();
  const after = (handler) => (state) => state.at.setTime(++state.n) && handler(state);
  expect(() => machine.apply(after(store(make())))).toThrow(message('state'));
  expect(() => machine.apply(after(() => ({ value: make() })))).toThrow(message('result'));
  expect(() => machine.query(() => ({ value: make() }))).toThrow(message('result'));
  expect(await machine.snapshot()).toBe(before);
  const error = (code, root) => expect.objectContaining({ code, message: expect.stringMatching(message(root)) });
  expect(() => machineOf({ value: make() })).toThrow(error('RAFT_INVALID_CONFIG', 'initial'));
  for (const { encode } of [codec, codec.remote]) {
    expect(() => encode({ type: 'a', payload: { value: make() } })).toThrow(error('RAFT_INVALID_COMMAND', 'payload'));
  }
});

it.each([
  [(state) => withExtra(state.at), 'state.at has an extra property'],
  [(state) => withExtra(state.bytes), 'state.bytes has an extra property'],
  [(state) => withExtra(state.list), "state.list cannot have the extra property 'extra'"],
  [(state) => withExtra(state.map), "state.map cannot have the extra property 'extra'"],
  [(state) => (state[Symbol('a')] = 1), 'state has the key Symbol(a)'],
  [(state) => Reflect.set(state, '__proto__', 'a'), 'state has the key __proto__'],
  [(state) => (Reflect.get(state, '__proto__').polluted = 1), 'undefined'],
  [(state) => Object.freeze(state.list), 'state.list cannot be frozen'],
  [(state) => Object.defineProperty(state, 'a', { value: 1 }), "state cannot have 'a' defined"],
  [(state) => Object.setPrototypeOf(state, null), 'state cannot get another prototype'],
  [(state) => (state.list[2e9] = 1), 'state.list cannot have the length 2000000001'],
  [(state) => (state.list[2e6] = 1), 'state.list is too large'],
  [(state) => state.list.push(state), 'state.list.0 closes a cycle'],
  [(state) => structuredClone(state.bytes, { transfer: [state.bytes.buffer] }), 'detached'],
  [() => raise(Object.create(null)), 'cannot be converted to a string'],
])('a change that cannot be stored is rejected: %#', async (change, message) => {
  const machine = machineOf({ at: new Date(0), bytes: Buffer.from('a'), list: [], map: new Map() });
  const before = await machine.snapshot();
  const rejection = { name: 'CommandRejected', message: expect.stringContaining(message) };
  expect(() => machine.apply((state) => void change(state))).toThrow(expect.objectContaining(rejection));
  expect(await machine.snapshot()).toBe(before);
});

function raise(thrown) {
  throw thrown;
}

/** How many times a command is accepted before it is rejected with `message`. */
function timesAccepted(machine, command, message) {
  let count = 0;
  expect(() => {
    for (; count < 200; count++) machine.apply(command);
  }).toThrow(message);
  return count;
}

describe('the state stops at 100 levels', () => {
  const atTheEnd = (state) => {
    let last = state;
    while (last.next !== undefined) last = last.next;
    last.next = {};
  };
  it.each([
    ['at its end', atTheEnd, 100],
    ['by wrapping', (state) => void (state.next = { next: state.next ?? {} }), 99],
    ['in the keys of maps', (state) => void (state.next = new Map([[state.next ?? {}, 1]])), 99],
  ])('when it grows %s', async (_, grow, count) => {
    const machine = machineOf({});
    expect(timesAccepted(machine, grow, 'more than 100 levels')).toBe(count);
    expect((await machine.restored()).digest()).toBe(machine.digest());
  });

  it('when a subtree moves down, but not when it moves up', () => {
    const machine = machineOf({ deep: nested(99), box: {} });
    expect(() => machine.apply((state) => void (state.box.deep = state.deep))).toThrow('state.box.deep.0');
    machine.apply((state) => void (state.box.deep = state.deep.pop()));
  });
});

it('in the first edition, a state that doubles by sharing is stopped while its digest can still be computed', () => {
  const double = (state) => void (state.a = [state.a, state.a]);
  expect(timesAccepted(legacyMachineOf({ a: [] }), double, 'is too large')).toBeLessThan(21);
});

it('a very wide value is stored', async () => {
  const machine = machineOf({});
  machine.apply(store(Array.from({ length: 200_000 }, (_, index) => index)));
  expect((await machine.restored()).query((state) => state.value.at(-1))).toBe(199_999);
});

describe('what a handler keeps', () => {
  it('cannot change the state later', async () => {
    const machine = machineOf({ map: new Map([[1, 2]]), at: new Date(0), bytes: Buffer.from('a') });
    const before = await machine.snapshot();
    let kept;
    machine.apply((state) => void (kept = { ...state, state, set: state.map.set, keys: state.map.keys() }));
    kept.at.setTime(5);
    new Uint8Array(kept.bytes.buffer).fill(0);
    for (const use of [
      () => (kept.state.a = 1),
      () => kept.map.clear(),
      () => kept.set(1, 3),
      () => kept.keys.next(),
    ]) {
      expect(use).toThrow('after its handler had returned');
    }
    expect(() => machine.apply(store(kept.map))).toThrow('state.value is a part of the state that another call');
    expect(await machine.snapshot()).toBe(before);
  });

  it('is not shared between commands or members', () => {
    const defaults = Object.freeze({ n: 0, at: new Date(0) });
    const machine = machineOf({});
    for (const name of ['a', 'b']) machine.apply((state) => void (state[name] = defaults));
    machine.apply(({ a }) => a.at.setTime(++a.n));
    expect([machine.state(), defaults.at]).toEqual([{ a: { n: 1, at: new Date(1) }, b: defaults }, new Date(0)]);
  });

  it('is a copy in the reason of a rejection', () => {
    const machine = machineOf({ account: { n: 1 } });
    const reject = ({ account }) => raise(new CommandRejected('no', { account }));
    for (const call of [machine.apply, machine.query]) {
      expect(() => call(reject)).toThrow(expect.objectContaining({ reason: { account: { n: 1 } } }));
    }
  });
});

it('a handler can print the state', () => {
  const state = { list: [1, { map: new Map([[1, new Set([2])]]) }] };
  expect(machineOf(state).query((draft) => inspect(draft, { depth: 9 }))).toBe(inspect(state, { depth: 9 }));
});

it('the work of a command does not depend on the size of the collections that it changes', () => {
  const workAt = (size) => {
    const entries = () => Array.from({ length: size }, (_, n) => [`k${n}`, { n }]);
    const collections = { map: new Map(entries()), object: Object.fromEntries(entries()), list: entries() };
    const machine = machineOf({ ...collections, set: new Set(collections.map.keys()) });
    const command = (key) => (state) => {
      state.map.get(key).n++;
      state.map.delete(key);
      state.map.set(`${key}!`, state.list.pop());
      state.list.shift();
      state.object[key].n++;
      state.set.delete(key);
    };
    const spies = [vi.spyOn(Map.prototype, 'get'), vi.spyOn(Set.prototype, 'add'), vi.spyOn(Object, 'getPrototypeOf')];
    machine.apply(command('k1'));
    machine.digest();
    const calls = spies.map((spy) => spy.mock.calls.length);
    for (const spy of spies) spy.mockRestore();
    return calls;
  };
  expect(workAt(5_000)).toEqual(workAt(100));
});
