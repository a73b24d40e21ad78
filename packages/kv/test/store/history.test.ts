import { expect, it } from 'vitest';
import { bytesOf } from '../../../../tooling/vitest/kv-machine.ts';
import { KvStateMachine } from '../../src/index.ts';
import { upgraded } from './history-setup.ts';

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
  const [before, captured] = [await bytesOf(machine.snapshot()), machine.snapshot()];
  write(3);
  expect(await bytesOf(captured)).toEqual(before);
});
