import { describe, expect, it } from 'vitest';
import { bytesOf } from '../../../tooling/vitest/kv-machine.ts';
import { LoneMap, set } from '../../../tooling/vitest/lone-map.ts';
import { MachineWrites } from '../src/internal.ts';

/** The writes of the map's next entry. */
function writesOf(map, steps = [], conditions = [], entry = {}) {
  const next = { index: ++map.index, term: 1, clusterTime: map.time, wallTime: map.date, version: 1, ...entry };
  const writes = new MachineWrites(map.machine, next);
  for (const step of steps) writes.add(step);
  for (const condition of conditions) writes.require(condition);
  return writes;
}

const push = (rest = {}) => ({ type: 'push', queue: 'q', value: 1, ...rest });

it('a state machine can write from version 10 of the map', async () => {
  const map = new LoneMap({ version: 9 });
  expect(() => writesOf(map)).toThrow(expect.objectContaining({ reason: { code: 'MACHINE_NOT_DEPLOYED' } }));
  Object.assign(map.machine, { version: 10 });
  map.upgrade();
  writesOf(map, [set('a', { n: 1, none: undefined }), set('b', Uint8Array.of(1), { ttlMs: undefined })]).commit();
  expect(await map.kv.get('a')).toStrictEqual({ key: 'a', value: { n: 1 }, version: map.index });
  expect((await map.kv.get('b')).value).toEqual(Buffer.of(1));
});

it.each([
  [null, 'takes a step that writes'],
  [[set('k')], 'takes a step that writes'],
  [{ type: 'get', key: 'k' }, 'takes a step that writes'],
  [{ type: 'queue', queue: 'q', action: 'claim' }, 'takes a step that writes'],
  [{ type: 'set', key: 'k' }, 'a value is missing'],
  [set('k', { at: [new Date(0)] }), 'the step is not valid: value.at[0] is a Date, which is not JSON: convert it'],
  [set('k', { n: Number.NaN }), 'value.n is NaN'],
  [set('k', 1n), 'value is a BigInt'],
  [set('k', new Map()), 'value is a Map'],
  [set('k', 1, { ttlMs: 1.5 }), 'ttlMs must be an integer'],
  [set('k', '1e999', { encoding: 'json' }), "must not have the field 'encoding'"],
  [push({ isIndependent: true }), "must not have the field 'isIndependent'"],
  [push({ delay: 5 }), "no field 'delay'"],
  [push({ delayMs: 5n }), 'delayMs must be an integer'],
  [set('k', 'é'.repeat(600_000)), '1048576 bytes'],
])('the step number %# is rejected when it is added', (step, message) => {
  expect(() => writesOf(new LoneMap(), [step])).toThrow(
    expect.objectContaining({ name: 'CommandRejected', message: expect.stringContaining(message) }),
  );
});

it.each([[undefined], [true], [{}], [{ key: 'k', version: -1 }], [{ key: 'k', exists: 1n }]])(
  'the condition number %# is rejected when it is added',
  (condition) => {
    expect(() => writesOf(new LoneMap(), [], [condition])).toThrow(
      expect.objectContaining({ name: 'CommandRejected' }),
    );
  },
);

it('a command may have 1,000 steps', () => {
  const writes = writesOf(new LoneMap(), Array(1_000).fill(set('k')));
  expect(writes.load).toBe(1);
  expect(() => writes.add(set('k'))).toThrow('a command may have 1000 steps');
});

it("the checksum depends on the steps and their order, and not on the order of a step's fields", () => {
  const checksumOf = (...steps) => writesOf(new LoneMap(), steps).checksum;
  expect(checksumOf({ value: 1, key: 'a', type: 'set', ttlMs: undefined })).toBe(checksumOf(set('a')));
  const others = [checksumOf(set('a', 2)), checksumOf(set('a'), set('b')), checksumOf(set('b'), set('a'))];
  expect(new Set([checksumOf(set('a')), ...others]).size).toBe(4);
});

describe('the snapshot of the map is unchanged', () => {
  const delayed = [push({ delayMs: 1_000 }), set('short', 1, { ttlMs: 5 }), { type: 'append', prefix: 'p/', value: 1 }];
  const stepRejected = (code) => ({ code: 'MAP_STEP_REJECTED', ofMap: { code } });

  it.each([
    ['a check that passes', delayed, [], undefined],
    ['a failed condition', delayed, [{ key: 'none', exists: true }], { code: 'MAP_CONDITION_FAILED' }],
    ['a full map', [...delayed, set('k', 'x'.repeat(400_000))], [], stepRejected('QUOTA_EXCEEDED')],
    ['a lost lease', [...delayed, set('k', 1, { lease: '7' })], [], stepRejected('LEASE_EXPIRED')],
  ])('after %s', async (_, steps, conditions, reason) => {
    const map = new LoneMap();
    await map.kv.set('kept', 1);
    await map.kv.setLimits({ quotaBytes: 200_000 });
    const before = await bytesOf(map.machine.snapshot());
    const writes = writesOf(map, steps, conditions, { term: 2, clusterTime: 5_000 });
    if (reason === undefined) writes.check();
    else for (const method of ['check', 'commit']) expect(thrownBy(() => writes[method]())).toMatchObject({ reason });
    expect(await bytesOf(map.machine.snapshot())).toEqual(before);
  });

  function thrownBy(call) {
    try {
      call();
    } catch (error) {
      return error;
    }
  }
});

it('two transactions of one entry that write the same key give two events, also after a restore', async () => {
  const map = new LoneMap();
  await map.kv.set('n', 10);
  const index = map.index + 1;
  for (const _ of [1, 2]) writesOf(map, [{ type: 'increment', key: 'n' }], [], { index }).commit();
  const seen = async () => [
    map.batchesFrom(index).flatMap(({ events }) => events.map(({ value, version }) => [value, version])),
    (await map.kv.get('n', { revision: index - 1 })).value,
    (await map.kv.get('n', { revision: index })).value,
  ];
  const expected = [[11, 12].map((value) => [value, index]), 10, 12];
  expect(await seen()).toEqual(expected);
  await map.restart();
  expect(await seen()).toEqual(expected);
});
