import { deserialize, serialize } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { resultCodecOf } from '@raft/base/internal';
import { describe, expect, it } from 'vitest';
import { type Codec, jsonCodec, rawCodec } from '../../../src/index.js';
import { TestCluster } from '../support/cluster.js';
import type { Add } from '../support/counter.js';

const json = jsonCodec<unknown>();
const general: Codec<unknown> = { encode: serialize, decode: deserialize, encodesAnyValue: true };
const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

class Order {
  readonly describe = (): string => 'an order';
  constructor(readonly items: unknown) {}
}

describe('the JSON codec', () => {
  const cycle = { list: [] as unknown[] };
  cycle.list.push(cycle);

  it.each<[string, unknown]>([
    ['command is a Map', new Map([[1, 2]])],
    ['command is undefined', undefined],
    ['command.a[1].b is a Set', { a: [0, { b: new Set([1]) }] }],
    ['command["a b"] is NaN', { 'a b': Number.NaN }],
    ['command.n is -Infinity', { n: Number.NEGATIVE_INFINITY }],
    ['command[0] is NaN', [Object(Number.NaN)]],
    ['command.n is a BigInt', { n: 1n }],
    ['command.r is a RegExp', { r: /a/ }],
    ['command.b is a Uint8Array', { b: Uint8Array.of(1) }],
    ['command.b is an ArrayBuffer', { b: new ArrayBuffer(1) }],
    ['command.e is an Error', { e: Object.assign(new Error('lost'), { code: 1 }) }],
    ['command.p is a Promise', { p: Promise.resolve() }],
    ['command.s is a symbol', { s: Symbol('s') }],
    ['command[1] is undefined', [1, undefined]],
    ['command[0] is a function', [() => {}]],
    ['command.items is a Map', new Order(runInNewContext('new Map()'))],
    ['command.list[0] is a circular reference', cycle],
  ])('rejects a command where %s', (what, command) => {
    const details = { path: what.split(' is ')[0] };
    const message = expect.stringContaining(`${what}, which JSON`);
    expect(() => json.encode(command)).toThrow(
      expect.objectContaining({ code: 'RAFT_INVALID_COMMAND', message, details }),
    );
  });

  it('reports a throwing getter as the cause', () => {
    const cause = new Error('broken');
    const command = {
      get a(): never {
        throw cause;
      },
    };
    expect(() => json.encode(command)).toThrow(expect.objectContaining({ code: 'RAFT_INVALID_COMMAND', cause }));
  });

  const shared = { a: 1 };
  it.each<[string, unknown]>([
    ['toJSON', { at: new Date(0), b: Buffer.from('x'), m: Object.assign(new Map(), { toJSON: () => [] }) }],
    ['undefined properties', { a: undefined, b: null }],
    ['class instances', new Order([1, 'a', true])],
    ['objects with a tag or no prototype', [{ __proto__: null, [Symbol.toStringTag]: 'Mine', a: 1 }]],
    ['inherited properties', Object.create({ m: new Map() })],
    ['an object that occurs twice', [shared, shared]],
  ])('encodes %s as JSON.stringify does', (_, command) => {
    expect(textOf(json.encode(command))).toBe(JSON.stringify(command));
  });
});

describe('cached results', () => {
  const lossy = { m: new Map([[1, 2]]), n: Number.NaN };

  it.each<[string, Codec<unknown>, Codec<unknown> | undefined]>([
    ['by default', json, undefined],
    ['with a codec for commands only', rawCodec, undefined],
    ['with resultCodec: jsonCodec()', general, json],
  ])('are encoded as plain JSON, even if that loses data such as a Map or NaN, %s', (_, codec, given) => {
    const results = resultCodecOf(codec, given);
    expect(textOf(results.encode(lossy))).toBe('{"m":{},"n":null}');
    expect(results.decode(Buffer.from('{"a":1}'))).toEqual({ a: 1 });
    expect(() => results.encode(1n)).toThrow();
    expect(() => results.encode(() => {})).toThrow();
  });

  it('stay readable when a codec gains or loses encodesAnyValue', () => {
    const before = resultCodecOf({ ...general, encodesAnyValue: false }, undefined);
    const since = resultCodecOf(general, undefined);
    expect(since.decode(before.encode({ a: 1 }))).toEqual({ a: 1 });
    expect(before.decode(since.encode(lossy))).toEqual(lossy);
  });

  it("are encoded by the node's command codec if it has encodesAnyValue", async () => {
    await using cluster = await TestCluster.start(['a'], { codec: general as Codec<Add> });
    const session = cluster.node('a').session();
    expect((await session.apply({ add: Number.POSITIVE_INFINITY })).value).toBe(Number.POSITIVE_INFINITY);
  });
});
