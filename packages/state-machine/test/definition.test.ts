// biome-ignore-all lint/suspicious/noAssignInExpressions: the handlers are single assignments.
import { inspect } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import { defineStateMachine } from '../src/index.ts';
import { entry, legacyMachineOf, machineOf } from './support/machine.ts';

const define = (more) => defineStateMachine({ initial: {}, commands: { a() {} }, ...more });
const withGetter = Object.defineProperty({}, 'a', { get: () => 1, enumerable: true });

describe('a definition', () => {
  it.each([
    [{ initial: [] }, { initial: null }],
    [{ version: 1 }, { version: 0, strictSince: 0 }],
    [{ version: 2 }, { version: 1.5 }],
    [{ since: { a: 1 } }, { since: { a: 0 } }],
    [
      { version: 2, migrate: { 2() {} } },
      { version: 2, migrate: { 1() {} } },
    ],
    [{ schemas: { a: undefined } }, { schemas: { b: undefined } }],
    [
      { version: 2, strictSince: 2, initial: withGetter },
      { version: 2, initial: withGetter },
    ],
  ])('may have %o, but not %o', (accepted, rejected) => {
    define(accepted);
    const problems = expect.arrayContaining([expect.any(String)]);
    expect(() => define(rejected)).toThrow(
      expect.objectContaining({ code: 'RAFT_INVALID_CONFIG', details: { problems } }),
    );
  });

  it('gives its version and that of each command, and runs each migration of a rise once', () => {
    const step = (state, { version }) => void state.push(version);
    const definition = { version: 5, since: { run: 3 }, migrate: { 2: step, 3: step, 4: step, 5: step } };
    const { stateMachine, state } = machineOf([], definition);
    expect([stateMachine.version, ...['run', 'other'].map((type) => stateMachine.versionOf({ type }))]).toEqual([
      5, 3, 1,
    ]);
    stateMachine.onVersionChange({ ...entry(), previousVersion: 2, version: 4 });
    expect(state()).toEqual([3, 4]);
  });

  it("gives a handler its entry, and a node the caller's options", async () => {
    const machine = define({ version: 3, commands: { a: (_state, _payload, context) => context } });
    const context = { index: 7, term: 6, clusterTime: 5, wallTime: 4, version: 2 };
    expect(machine.create().stateMachine.apply({ ...context, command: { type: 'a' } })).toEqual(context);
    const node = { apply: vi.fn(), read: vi.fn() };
    for (const method of ['apply', 'read']) {
      machine.client(node)[method]('a', 1, { timeoutMs: 5 });
      expect(node[method].mock.calls).toEqual([[{ type: 'a', payload: 1 }, { timeoutMs: 5 }]]);
    }
  });

  it('rejects a command with a field beside its payload, or with an asynchronous schema', () => {
    const invalid = expect.objectContaining({ code: 'RAFT_INVALID_COMMAND' });
    expect(() => define({}).create().codec.encode({ type: 'a', id: 1 })).toThrow(invalid);
    const schemas = { a: { '~standard': { validate: () => Promise.reject(new Error('late')) } } };
    expect(() => define({ schemas }).create().codec.encode({ type: 'a' })).toThrow('must be synchronous');
  });
});

it('each of these states has another digest', () => {
  const values = [
    null,
    undefined,
    1,
    '1',
    1n,
    true,
    'true',
    [],
    {},
    new Map(),
    new Set(),
    [1],
    new Set([1]),
    { 0: 1 },
    { 1: 1 },
  ];
  values.push(
    new Set([1, 2]),
    new Set([2, 1]),
    [1, 2],
    [2, 1],
    [0, 1, 0, 0],
    [0, 0, 1, 0],
    { a: 1, b: 2 },
    { a: 2, b: 1 },
  );
  values.push(
    new Map([[0, 1]]),
    new Map([[1, 1]]),
    [[], 1],
    [[1]],
    new Date(1),
    new Date(2),
    Buffer.of(1),
    Buffer.of(2),
  );
  values.push(
    ...['a', 'b'].flatMap((one) => [
      [one, 'x'.repeat(20_000)],
      ['x'.repeat(20_000), one],
    ]),
  );
  expect(new Set(values.map((value) => machineOf({ value }).digest())).size).toBe(values.length);
});

it.each([
  (s) => [s.map.set('a', 5).size, [...s.map], s.map.get('absent'), (s.object.b = 5), Object.entries(s.object)],
  (s) => [s.map.delete('a'), s.map.delete('a'), s.map.get('a'), s.map.has('a'), s.map.set('a', 1).set('a', 2).size],
  (s) => [s.set.add(9).delete(9), s.set.add(1).size, [...s.set.entries()], s.set.add(8).clear(), s.set.size],
  (s) => [(s.object[1] = 1), Object.keys(s.object), 'b' in s.object, 'z' in s.object, 'toString' in s.object],
  (s) => [1 in s.list, 2 in s.list, 'map' in s.list, Reflect.ownKeys(s.list), s.list[2], 'has' in s.map],
  (s) => [(s.list.length = 1), (s.list.length = 3), s.list[1], (s.list[2] = 7), (s.list[1] = 6), Object.keys(s.list)],
  (s) => ['length', '0', '2', 'z'].map((name) => Object.getOwnPropertyDescriptor(s.list, name)),
])('a handler sees and leaves what it would with plain values: %s', (handler) => {
  const plain = {
    map: new Map(Object.entries({ a: 1, b: 2 })),
    set: new Set([1, 2]),
    object: { b: 1, c: 2 },
    list: [1, 2],
  };
  const machine = machineOf(plain);
  expect(inspect([machine.apply(handler), machine.state()], { depth: 9 })).toBe(
    inspect([handler(plain), plain], { depth: 9 }),
  );
});

it.each([
  ['copied whole', (s) => void (s.b = s.a), (s) => s.b.inner],
  [
    'copied, and then changed beside it',
    (s) => void (s.b = s.a),
    (s) => (s.b.other = 1) && s.b.inner,
    (s) => void (s.b.other = 2),
  ],
  ['copied, and then moved out', (s) => void (s.b = s.a), (s) => s.moved, (s) => void ([s.moved, s.b] = [s.b.inner])],
])(
  'in the first edition, a change to a part that was %s does not show in the original',
  (_, copy, partOf, between = () => {}) => {
    const machine = legacyMachineOf({ a: { inner: { n: 0 } } });
    // After its first change, a part is changed in place.
    for (const command of [(s) => s.a.inner.n++, copy, between, (s) => partOf(s).n++]) machine.apply(command);
    expect(machine.query((s) => [s.a.inner.n, partOf(s).n])).toEqual([1, 2]);
  },
);
