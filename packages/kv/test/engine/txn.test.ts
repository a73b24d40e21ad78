import { describe, expect, it } from 'vitest';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';

const set = (key, value, rest = {}) => ({ type: 'set', key, value, ...rest });
const keysOf = async (kv, range = {}, options = {}) => (await kv.range(range, options)).entries.map(({ key }) => key);

describe('a transaction', () => {
  it('runs the branch that its conditions choose, and each step sees the earlier ones', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const { version } = await kv.set('from', 10);
    const txn = {
      if: [
        { key: 'from', version },
        { key: 'to', exists: false },
      ],
      then: [set('from', 3), { type: 'increment', key: 'to', by: 7 }, { type: 'count' }],
      else: [{ type: 'get', key: 'to' }],
    };
    const { index, ...first } = await kv.txn(txn);
    expect(first).toEqual({ ok: true, results: [{ version: index, existed: true }, { value: 7, version: index }, 2] });
    expect(await kv.txn(txn)).toMatchObject({ ok: false, results: [{ key: 'to', value: 7, version: index }] });
  });

  it('compares values, versions and counts', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await kv.txn({ then: [set('n', 5), set('s', 'm'), set('o', { a: 1, b: 2 }), set('b', Uint8Array.of(1))] });
    const cases = [
      [{ key: 'n', op: '>=', value: 5 }, true],
      [{ key: 'n', op: '>', value: 5 }, false],
      [{ key: 'n', op: '<', value: '9' }, false],
      [{ key: 's', op: '<', value: 'n' }, true],
      [{ key: 'o', value: { b: 2, a: 1 } }, true],
      [{ key: 'b', value: Uint8Array.of(1) }, true],
      [{ key: 'b', value: 'AQ==' }, false],
      [{ key: 'absent', value: null }, false],
      [{ key: 'absent', op: '!=', value: null }, true],
      [{ key: 'absent', op: '<=', value: 0 }, false],
      [{ key: 'absent', version: 0 }, true],
      [{ key: 'n', op: '>', version: 0 }, true],
      [{ prefix: '', count: 4 }, true],
      [{ prefix: 'x', op: '<', count: 1 }, true],
    ];
    for (const [condition, ok] of cases) {
      expect((await kv.txn({ if: [condition] })).ok, JSON.stringify(condition)).toBe(ok);
    }
  });

  it.each([
    ['an expired lease', set('late', 1, { lease: '7' }), 'RAFT_LEASE_EXPIRED'],
    ['an increment of text', { type: 'increment', key: 'text' }, 'RAFT_COMMAND_REJECTED'],
    ['an overflow', { type: 'increment', key: 'new', by: Number.MAX_SAFE_INTEGER }, 'RAFT_COMMAND_REJECTED'],
  ])('changes nothing if a later step fails on %s', async (_, step, code) => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await kv.txn({ then: [set('text', '1'), set('kept', 1, { ttlMs: 60_000 })] });
    const before = { digest: cluster.machines.get('a').digest(), range: await kv.range(), history: await kv.history() };
    const then = [set('new', 1, { ttlMs: 5 }), { type: 'delete', key: 'kept' }, step];
    await expect(kv.txn({ then })).rejects.toMatchObject({ code, indeterminate: false });
    expect(cluster.machines.get('a').digest()).toEqual(before.digest);
    expect(await kv.range()).toEqual(before.range);
    expect(await kv.history()).toEqual(before.history);
  });

  it('is rejected when it reads too much', async () => {
    await using cluster = await KvCluster.start(['a']);
    await cluster.kv().set('big', 'x'.repeat(900_000));
    const then = Array(10).fill({ type: 'get', key: 'big' });
    await expect(cluster.kv().txn({ then })).rejects.toThrow('may read at most 8 MiB');
  });

  it('gives watchers one event per key, and none for a key that it both created and deleted', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    await kv.txn({ then: [set('c/1', 1), set('c/2', 1)] });
    const watch = kv.watchBatches({ prefix: 'c/' });
    const { index } = await kv.txn({ then: [set('c/3', 0), { type: 'deleteRange', prefix: 'c/' }, set('c/2', 2)] });
    const [{ events }] = await take(watch, 1);
    expect(events).toEqual([
      { type: 'delete', key: 'c/1', version: index },
      { type: 'put', key: 'c/2', value: 2, version: index },
    ]);
  });

  it('is applied once when the leader fails', async () => {
    await using cluster = await KvCluster.start();
    const kv = cluster.kv(cluster.followers[0]);
    const add = () => kv.txn({ then: [{ type: 'increment', key: 'n' }] });
    await add();
    const pending = Array.from({ length: 20 }, add);
    await new Promise(setImmediate);
    await cluster.crash(cluster.leader);
    await Promise.all(pending);
    expect((await kv.get('n')).value).toBe(21);
  });

  it('continues in a new session after an idle one has expired', async () => {
    await using cluster = await KvCluster.start(['a'], { sessionTtlMs: 1_000 });
    const kv = cluster.kv();
    const expiry = kv.watch({ key: 'k' });
    await kv.set('k', 1, { ttlMs: 2_000 });
    await take(expiry, 2);
    expect((await kv.txn({ then: [{ type: 'increment', key: 'n' }] })).results[0].value).toBe(1);
  });

  it('names what is invalid before it proposes anything', async () => {
    await using cluster = await KvCluster.start(['a']);
    const kv = cluster.kv();
    const cases = [
      [() => kv.txn({ than: [] }), "no field 'than'"],
      [() => kv.txn({ then: [set('k', 1, { ttl: 5 })] }), "then[0]: set has no field 'ttl'"],
      [() => kv.txn({ if: { key: 'k', version: 0 } }), 'if must be an array'],
      [() => kv.txn({ if: [{ key: 'k' }] }), 'needs one of'],
      [() => kv.txn({ if: [{ key: 'k', version: 1, value: 1 }] }), "no field 'value'"],
      [() => kv.txn({ if: [{ key: 'k', op: '<', value: [] }] }), 'needs a number or a string'],
      [() => kv.txn({ else: [null] }), 'else[0]: it must be an object'],
      [() => kv.txn({ then: Array(1_001).fill({ type: 'count' }) }), 'at most 1000'],
      [() => kv.txn({ then: [{ type: 'get', key: 'k', revision: 1 }] }), "no field 'revision'"],
      [() => kv.deleteRange({ prefix: undefined }), 'needs a prefix'],
      [() => kv.set('k', 1, { ttlMs: 0 }), 'ttlMs must be an integer from 1'],
      [() => kv.set('k', 1, { ttlMs: 5, lease: '1' }), 'either lease or ttlMs'],
      [() => kv.set('k', 1, { lease: { id: '1' } }), 'given by its id'],
      [() => kv.set('k', { nested: Uint8Array.of(1) }), 'value.nested is a Uint8Array'],
      [() => kv.setMany([{ key: 'k', value: 1 }, { key: '' }], { ttlMs: 5 }), 'missing'],
      [() => kv.grant({ ttl: 5 }), "did you mean 'ttlMs'"],
    ];
    const before = await kv.revision();
    for (const [call, text] of cases) {
      await expect(call()).rejects.toMatchObject({
        code: 'RAFT_INVALID_COMMAND',
        message: expect.stringContaining(text),
      });
    }
    expect(await kv.revision()).toBe(before);
  });
});

it('appends keys in order, and deletes and reads ranges in both directions', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  for (let i = 0; i < 12; i += 2) {
    await kv.txn({ then: [i, i + 1].map((value) => ({ type: 'append', prefix: 'q/', value })) });
  }
  const { entries } = await kv.range({ prefix: 'q/' });
  expect(entries.map(({ value }) => value)).toEqual([...Array(12).keys()]);
  expect(await kv.deleteRange({ start: entries[2].key, end: entries[10].key })).toMatchObject({ deleted: 8 });
  const values = [];
  for await (const { value } of kv.scan({ prefix: 'q/', reverse: true, limit: 3 })) values.push(value);
  expect(values).toEqual([11, 10, 1, 0]);
});

it('stores bytes beside JSON', async () => {
  await using cluster = await KvCluster.start();
  const kv = cluster.kv('b');
  const bytes = Buffer.from([9, 0, 255, 128]).subarray(1);
  const watch = kv.watch({ key: 'bytes' });
  const { version } = await kv.set('bytes', bytes);
  await kv.setMany([
    { key: 'empty', value: new Uint8Array() },
    { key: 'text', value: '#AP+A' },
  ]);
  expect((await kv.range()).entries.map(({ value }) => value)).toEqual([bytes, Buffer.alloc(0), '#AP+A']);
  expect(await take(watch, 1)).toEqual([{ type: 'put', key: 'bytes', value: bytes, version }]);
  expect((await kv.cas('bytes', { value: 1 }, 2)).current).toEqual({ key: 'bytes', value: bytes, version });
  expect((await kv.delete('bytes', { expect: { value: Uint8Array.of(1) } })).current.value).toEqual(bytes);
  expect(await kv.delete('bytes', { expect: { value: bytes } })).toMatchObject({ ok: true, version: 0, existed: true });
});

it('reads past revisions until they are compacted', async () => {
  await using cluster = await KvCluster.start(['a']);
  const kv = cluster.kv();
  const { index: revision } = await kv.txn({ then: [set('a', 1), set('c', 1)] });
  const { index } = await kv.txn({ then: [set('a', 2), set('b', 2), { type: 'delete', key: 'c' }] });
  expect(await kv.get('a', { revision })).toEqual({ key: 'a', value: 1, version: revision });
  expect(await keysOf(kv, {}, { revision })).toEqual(['a', 'c']);
  expect(await kv.count('b', { revision })).toBe(0);
  await expect(kv.get('a', { revision: index + 100 })).rejects.toThrow('in the future');
  await expect(kv.compact(index + 100)).rejects.toThrow('in the future');
  await kv.compact(index);
  await expect(kv.get('a', { revision })).rejects.toMatchObject({
    code: 'RAFT_COMPACTED',
    details: { oldestRevision: index },
  });
  expect(await keysOf(kv, { revision: index })).toEqual(['a', 'b']);
});
