import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { CommandRejected, jsonCodec } from '../../../src/index.js';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

/** A node whose state machine keeps its commands, and returns what `resultOf` gives. */
async function start({ resultOf = () => null, commandTypes, ...options } = {}) {
  const commands = [];
  const apply = ({ command }) => {
    commands.push(command);
    return resultOf(command);
  };
  const stateMachine = Object.assign(new Counter(), { apply, commandTypes });
  const cluster = await TestCluster.start(['a'], { stateMachine, ...options });
  return Object.assign(cluster, { one: cluster.node('a'), commands });
}

class Day extends Date {
  toJSON() {
    return 'day';
  }
}

describe('a command', () => {
  it.each([
    [
      { data: Buffer.from('42') },
      "command.data is a Buffer, which JSON cannot represent: convert it with toString('base64')",
    ],
    [
      { list: [{ at: new Date(42) }] },
      'command.list[0].at is a Date, which JSON cannot represent: convert it with toISOString()',
    ],
    [
      { on: Temporal.PlainDate.from('2026-01-01') },
      'command.on is a Temporal.PlainDate, which JSON cannot represent: convert it with toString()',
    ],
    [{ weights: new globalThis.Float16Array(1) }, 'command.weights is a Float16Array'],
    [new Date(Number.NaN), 'command is a Date'],
    [{ at: runInNewContext('new Date(42)') }, 'command.at is a Date'],
  ])('that JSON would change is rejected before the log: %#', async (command, message) => {
    await using cluster = await start();
    const { one, commands } = cluster;
    const invalid = { code: 'RAFT_INVALID_COMMAND', indeterminate: false, message: expect.stringContaining(message) };
    await expect(one.apply(command)).rejects.toMatchObject(invalid);
    await expect(one.session().apply(command)).rejects.toMatchObject(invalid);
    expect(await one.applyMany([command, 1])).toMatchObject([{ reason: invalid }, { status: 'fulfilled' }]);
    expect(commands).toEqual([1]);
  });

  it('arrives in the form that its own toJSON gives', async () => {
    await using cluster = await start();
    await cluster.one.apply([new Day(), new URL('http://a/'), { toJSON: () => 1 }]);
    expect(cluster.commands).toEqual([['day', 'http://a/', 1]]);
  });

  it('may have a Date if the codec converts it back', async () => {
    const codec = { ...jsonCodec(), decode: (bytes) => new Date(jsonCodec().decode(bytes)) };
    await using cluster = await start({ codec });
    await cluster.one.apply(new Date(42));
    expect(cluster.commands).toEqual([new Date(42)]);
  });

  it.each([[null], [{}], ['add'], [['add']], [{ type: 1 }]])(
    'is rejected if commandTypes lacks its type: %j',
    async (command) => {
      await using cluster = await start({ commandTypes: ['add'] });
      const invalid = {
        code: 'RAFT_INVALID_COMMAND',
        message: expect.stringContaining('no type, which must be one of: add'),
      };
      await expect(cluster.one.apply(command)).rejects.toMatchObject(invalid);
      await expect(cluster.one.session().apply(command)).rejects.toMatchObject(invalid);
      await cluster.one.apply({ type: 'add' });
      expect(cluster.commands).toEqual([{ type: 'add' }]);
    },
  );
});

describe('a result through a session', () => {
  const cycle = {};
  cycle.self = cycle;

  it.each([
    ['result is a Set', new Set(['12A'])],
    ['result.seats[0] is a Map', { seats: [new Map()] }],
    ['result.mean is NaN', { mean: Number.NaN }],
    ['result[0] is undefined', [undefined]],
    ['result.at is a Date', { at: new Date(0) }],
    ['result is a Buffer', Buffer.from('a')],
    ['result.count is a BigInt', { count: 1n }],
    ['result.self is a circular reference', cycle],
  ])('is an error which says that the command was applied if %s', async (what, result) => {
    await using cluster = await start({ resultOf: () => result });
    const error = await cluster.one
      .session()
      .apply(1)
      .catch((thrown) => thrown);
    expect(error).toMatchObject({ indeterminate: true, retryable: false, details: { path: what.split(' ')[0] } });
    expect(error.message).toMatch(/^the command was applied as entry \d+, but .*resultCodec/);
    expect(error.message).toContain(what);
    expect(cluster.commands).toEqual([1]);
    expect((await cluster.one.apply(2)).value).toBe(result);
  });

  it.each([
    ['result.seats is a Set', { seats: new Set([1]) }],
    ['result.seats is a Set', { seats: new Set([1]), note: 'long '.repeat(10_000) }],
    ['result.count is a BigInt', { count: 1n }],
  ])('gives a retry the same error, also after a snapshot: %#', async (what, result) => {
    await using cluster = await start({ resultOf: () => result, resultCodec: jsonCodec() });
    const errorOf = (node) => node.apply(1, { session: { id: 'own', sequence: 1 } }).catch((error) => error.toJSON());
    const first = await errorOf(cluster.one);
    expect(first.message).toContain(what);
    expect(await errorOf(cluster.one)).toEqual(first);
    await cluster.one.stop();
    expect(await errorOf(await cluster.start('a'))).toEqual(first);
    expect(cluster.commands).toEqual([1]);
  });

  it('may be undefined, lack properties, or have its own toJSON', async () => {
    const results = [
      undefined,
      { a: undefined },
      new Day(),
      new (class Seat {
        row = 1;
      })(),
    ];
    await using cluster = await start({ resultOf: (i) => results[i] });
    const session = cluster.one.session();
    const values = await Promise.all(results.map(async (_, i) => (await session.apply(i)).value));
    expect(values).toEqual([undefined, {}, 'day', { row: 1 }]);
  });

  it('may be whatever resultCodec keeps', async () => {
    const resultCodec = { encode: (set) => Uint8Array.from(set), decode: (bytes) => new Set(bytes) };
    await using cluster = await start({ resultOf: () => new Set([1]), resultCodec });
    expect((await cluster.one.session().apply(1)).value).toEqual(new Set([1]));
  });
});

describe("a rejection's reason through a session", () => {
  const rejecting = (reason) =>
    start({
      resultOf() {
        throw new CommandRejected('taken', reason);
      },
    });
  const errorOf = ({ one }) => one.apply(1, { session: { id: 'own', sequence: 1 } }).catch((error) => error);

  it.each([
    ['reason.seats is a Set', { code: 'TAKEN', seats: new Set([1]) }, { code: 'TAKEN' }],
    ['reason.until[0] is a Date', { until: [new Date(0)], row: [1] }, { row: [1] }],
    ['reason.cents is a BigInt', { cents: 1n }, undefined],
    ['reason is a Map', new Map([[1, 2]]), undefined],
  ])('lacks what JSON would change, and says that %s', async (what, reason, kept) => {
    await using cluster = await rejecting(reason);
    const error = await errorOf(cluster);
    expect(error).toMatchObject({ code: 'RAFT_COMMAND_REJECTED', message: 'taken', indeterminate: false });
    expect(error.details.reason).toEqual(kept);
    expect(error.details.omitted).toContain(what);
  });

  it('is the same for a retry', async () => {
    await using cluster = await rejecting({ code: 'TAKEN', seats: new Set([1]) });
    const { details } = await errorOf(cluster);
    expect((await errorOf(cluster)).details).toEqual(details);
    expect(details.reason).toEqual({ code: 'TAKEN' });
  });
});
