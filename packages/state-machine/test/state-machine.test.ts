import { buffer } from 'node:stream/consumers';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { stateMachineConformance } from '@raft/testing/state-machine';
import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { defineStateMachine } from '../src/index.js';

const initial = () => ({
  map: new Map([
    ['a', { n: 1n, at: new Date(1) }],
    ['b', { n: 2n, at: new Date(2) }],
  ]),
  dates: new Map([['a', new Date(3)]]),
  set: new Set([3, 1, 2]),
  objects: new Set([{ n: 0 }]),
  list: [
    { n: 2, bytes: Uint8Array.of(1) },
    { n: 1, bytes: Buffer.from('ab') },
  ],
  times: [new Date(4), new Date(5)],
  plain: { nothing: undefined, nan: Number.NaN },
});

const steps = [
  (s) => s.map.delete('a'),
  (s) => s.map.set('a', { n: 7n, at: new Date(7) }),
  (s) => s.map.forEach((one) => void one.n++),
  (s) => s.map.get('b').at.setTime(s.list.length),
  (s) => s.dates.forEach((date) => void date.setTime(9)),
  (s) => [...s.dates.values()][0].setTime(8),
  (s) => s.set.delete(3),
  (s) => s.set.add(3),
  (s) => s.objects.forEach((one) => void one.n++),
  (s) => s.list.sort((a, b) => a.n - b.n),
  (s) => s.list.push({ n: 0, bytes: Buffer.alloc(1) }),
  (s) => s.list.find(({ n }) => n === 1)?.bytes.fill(5),
  (s) => s.list.map(({ bytes }) => bytes[0]++),
  (s) => s.list.splice(0, 1)[0]?.bytes.fill(6),
  (s) => s.times.forEach((date) => void date.setTime(11)),
  (s) => s.times.pop()?.setTime(12),
  (s) => s.times.slice()[0]?.setTime(13),
  (s) => Object.values(s.times)[0]?.setTime(14),
  (s) => delete s.plain.nan,
];

function run(state, { numbers, fails }) {
  for (const number of numbers) steps[number](state);
  if (fails) throw new Error('no');
}

const stepper = defineStateMachine({
  initial: initial(),
  commands: { run },
  queries: { run, all: (state) => state },
});
const entry = (type, payload) => ({ index: 1, term: 1, clusterTime: 0, command: { type, payload } });

stateMachineConformance(
  {
    create: () => stepper.create().stateMachine,
    command: (random) => ({
      type: 'run',
      payload: { numbers: [Math.floor(random() * steps.length)], fails: random() < 0.2 },
    }),
    queries: [{ type: 'all' }],
  },
  { describe, it },
);

/** With the order of maps and sets, which `toEqual` ignores. */
const ordered = (state) => ({ ...state, map: [...state.map], set: [...state.set] });

it('stored bytes and the digest stay as they are', async () => {
  const state = { m: new Map([[1n, new Set([new Date(0)])]]), b: Buffer.from('hi'), u: Uint8Array.of(1) };
  const { stateMachine } = defineStateMachine({ initial: state, commands: {} }).create();
  expect([String(await buffer(stateMachine.snapshot())), stateMachine.digest()]).toMatchInlineSnapshot(`
    [
      "[{"m":1,"b":5,"u":8},["Map",2,3],["BigInt","1"],["Set",4],["Date","1970-01-01T00:00:00.000Z"],["Buffer",6],[7],"aGk=",["Bytes",9],[10],"AQ==",{"deleted":[]}]",
      2645462944,
    ]
  `);
});

const cycle = () => {
  const list = [];
  list.push(list);
  return list;
};

it.each([
  [(state) => Object.assign(state.items, { a: { b: new URL('http://a') } }), 'state.items.a.b is an instance of URL'],
  [(state) => Object.assign(state.items, { a: () => {} }), 'state.items.a is a function'],
  [(state) => Object.assign(state.items, { a: cycle() }), /cycle|call stack/],
  [(state) => Reflect.set(state.items, '__proto__', { a: 1 }), /./],
  [() => /a/, 'result is an instance of RegExp'],
  [async (state) => state.n++, 'must be synchronous'],
])('rejects a command that makes what cannot be stored: %#', (bad, message) => {
  const { stateMachine } = defineStateMachine({ initial: { n: 0, items: {} }, commands: { bad } }).create();
  const before = stateMachine.digest();
  expect(() => stateMachine.apply(entry('bad'))).toThrow(message);
  expect(stateMachine.digest()).toBe(before);
});

it('lists every problem of a definition', () => {
  const define = () =>
    defineStateMachine({ initial: 0, commands: { a() {} }, since: { a: 2, b: 1 }, migrate: { 2() {} } });
  expect(define).toThrow(/initial must be an object.*'b'.*since\.a.*key 2 of migrate/);
});

describe('on a node', () => {
  async function clientOf(definition) {
    const machine = defineStateMachine(definition);
    const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
    const peers = [{ id: 'a', address: 'memory', port: 1 }];
    const node = new RaftNode({ ...machine.create(), nodeId: 'a', peers, storage: memoryStorage(), transport });
    onTestFinished(() => node.stop());
    await node.start();
    return { node, ...machine.client(node) };
  }
  const echo = (_, payload) => payload;

  it('schemas reject a payload before the log, and their output is applied', async () => {
    const schemas = { a: z.object({ at: z.coerce.date(), n: z.number().default(1) }), b: v.object({ id: v.string() }) };
    const { node, apply, read } = await clientOf({ initial: {}, commands: { a: echo, b: echo }, schemas });
    const { value, index } = await apply('a', { at: 0 });
    expect(value).toEqual({ at: new Date(0), n: 1 });
    const invalid = (text) => ({ code: 'RAFT_INVALID_COMMAND', message: expect.stringContaining(text) });
    await expect(apply('a', { at: 0, n: 'x' })).rejects.toMatchObject(invalid('payload.n'));
    await expect(apply('b', { id: 1 })).rejects.toMatchObject(invalid('payload.id'));
    await expect(apply('constructor')).rejects.toMatchObject(invalid('one of: a, b'));
    await expect(read('toString')).rejects.toMatchObject(invalid('unknown query'));
    for (const command of [null, 'a', { type: 'a', at: 0 }]) {
      await expect(node.apply(command)).rejects.toMatchObject(invalid('invalid'));
    }
    expect(await node.barrier()).toBe(index + 1);
  });

  it('a retry in a session gets the same typed result', async () => {
    const { apply } = await clientOf({
      initial: { n: 0n },
      commands: { next: (state) => new Map([['n', ++state.n]]) },
    });
    const send = async () => (await apply('next', undefined, { session: { id: 's', sequence: 1 } })).value;
    expect([await send(), await send()]).toEqual([new Map([['n', 1n]]), new Map([['n', 1n]])]);
  });

  it('a new cluster runs every migration in order', async () => {
    const step = (state, { version }) => void state.push(version);
    const { apply } = await clientOf({
      initial: [],
      commands: { all: (state) => state },
      version: 10,
      since: { all: 10 },
      migrate: { 10: step, 2: step },
    });
    expect((await apply('all')).value).toEqual([2, 10]);
  });
});

it('a command does what it would do to plain objects; one that throws, and any query, leaves no trace', {
  tags: ['variant'],
}, async () => {
  const script = fc.record({ numbers: fc.array(fc.nat(steps.length - 1), { maxLength: 5 }), fails: fc.boolean() });
  const property = fc.property(fc.array(script, { maxLength: 6 }), (scripts) => {
    const { stateMachine } = stepper.create();
    const model = initial();
    for (const one of scripts) {
      void stateMachine.query({ type: 'run', payload: { ...one, fails: false } });
      if (one.fails) expect(() => stateMachine.apply(entry('run', one))).toThrow('no');
      else {
        void stateMachine.apply(entry('run', one));
        run(model, one);
      }
      expect(ordered(stateMachine.query({ type: 'all' }))).toStrictEqual(ordered(model));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 400 });
});
