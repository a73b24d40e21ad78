import { CommandRejected } from '@raft/core';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { bytesOf, cut } from '../../../../tooling/vitest/kv-machine.ts';
import { times } from '../../../../tooling/vitest/lists.ts';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';
import { bytesOfText, textOfBytes } from '../../src/etcd/bytes.ts';
import { KvStateMachine } from '../../src/index.ts';
import { inProcess } from '../../src/protocol.ts';
import { byteKey, storedKey } from '../../src/store/byte-keys.ts';

const put = (key: string, lease = '') => ({ op: 'put', key, text: '1', lease, previous: false });
const range = (key: string, end: string, more = {}) => ({
  ...{ op: 'range', key, end, limit: 0, revision: 0, order: 'none', sortBy: 'key', keysOnly: false, countOnly: false },
  ...{ minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0, ...more },
});
const txn = (...success: object[]) => ({ op: 'txn', compare: [], success, failure: [] });

function upgraded() {
  const machine = new KvStateMachine();
  let index = 0;
  const next = (clusterTime = 0) => ({ index: ++index, term: 1, clusterTime });
  machine.onVersionChange(next());
  const apply = (command: object) => machine.apply({ ...next(), command });
  const write = (request: unknown) => apply({ type: 'etcd', request });
  return { machine, next, apply, write, read: (request: object) => machine.query({ type: 'etcd', request }) };
}

const pieces = [
  'a',
  'b',
  '\0',
  '\x7f',
  '\x80',
  '\xff',
  '\xc3',
  '\xc3\xa9',
  '\xef\xbf\xbf',
  '\xf0\x9f\x92\x80',
  '\xed\xb2\x80',
];
const byteString = fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 3 }).map((parts) => parts.join(''));

it('any bytes survive as a key and as a value', async () => {
  const json = fc.json().map((text) => Buffer.from(` ${text}`).toString('latin1'));
  await fc.assert(
    fc.property(fc.oneof(byteString, json), (text) => {
      expect(byteKey(storedKey(text))).toBe(text);
      expect(bytesOfText(textOfBytes(Buffer.from(text, 'latin1'))).toString('latin1')).toBe(text);
    }),
  );
});

it('ranges are in byte order, now and in the past', async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(byteString, { maxLength: 40, size: 'max' }),
      byteString,
      byteString,
      (keys, start, end) => {
        const { write, read } = upgraded();
        const { revision } = write(txn(...keys.map((key) => put(key))));
        const expected = keys.filter((key) => key >= start && (end === '\0' || key < end)).sort();
        const page = { pairs: expected.map((key) => ({ key })), count: expected.length };
        expect(read(range(start, end))).toMatchObject(page);
        expect(write({ op: 'delete', key: start, end, previous: true })).toMatchObject(page);
        expect(read(range(start, end, { revision }))).toMatchObject(page);
      },
    ),
  );
});

it('native ranges, watches and deletions take keys that are not UTF-8', () => {
  const { machine, write, apply } = upgraded();
  const watcher = machine.openWatch({ prefix: 'k' }, { from: 0, notify() {} });
  write(txn(put('k\xfe'), put('k\xff')));
  const { next } = machine.query({ type: 'range', prefix: 'k', limit: 1 });
  expect(machine.query({ type: 'range', prefix: 'k', after: next }).entries).toMatchObject([{ key: 'k\udcff' }]);
  expect(apply({ type: 'txn', then: [{ type: 'deleteRange', prefix: 'k' }] }).results).toEqual([{ deleted: 2 }]);
  expect(watcher.take().events).toHaveLength(4);
});

it('a snapshot keeps keys, past revisions, the compaction and the client URLs', async () => {
  const { machine, write } = upgraded();
  for (const key of ['\xff', '\xfe', '\xff']) write(put(key));
  write({ op: 'compact', revision: 3 });
  for (const member of ['gone', 'a']) write({ op: 'advertise', member, url: 'http://a:1', members: [member] });
  const copy = upgraded();
  await copy.machine.restore(cut(await bytesOf(machine.snapshot())));
  expect(copy.read(range('\0', '\0', { revision: 3 })).pairs).toMatchObject([{ modified: 3 }, { modified: 2 }]);
  expect(copy.read(range('\0', '\0', { revision: 2 }))).toEqual({ failure: 'compacted' });
  expect(copy.write({ op: 'compact', revision: 3 })).toEqual({ failure: 'compacted' });
  expect(copy.read({ op: 'clientUrls' }).urls).toEqual([['a', 'http://a:1']]);
});

it('a native watch fails as compacted if an etcd compaction has removed one of two lease expiries in the log entry where it starts', () => {
  const { machine, next, write } = upgraded();
  for (const lease of ['1', '2']) {
    write({ op: 'grant', lease, ttlMs: 10 });
    write(put(lease, lease));
  }
  const wake = next(10);
  machine.onWake(wake);
  write({ op: 'compact', revision: 5 });
  const { watches } = machine.query({ type: 'etcd', request: { op: 'watches' }, [inProcess]: true });
  expect(watches.open({ key: '\0', end: '\0' }, 5, true, () => {}).take().events).toMatchObject([
    { key: '2', pair: null },
  ]);
  expect(() => machine.openWatch({ prefix: '' }, { from: wake.index, notify() {} }).take()).toThrow('compacted');
});

it('a write with too large a result changes nothing', () => {
  const { machine, write } = upgraded();
  write({ ...put('big'), text: JSON.stringify('x'.repeat(2 ** 20)) });
  const digest = machine.digest();
  expect(write(txn(put('new'), ...Array(9).fill(range('big', ''))))).toEqual({ failure: 'resultTooLarge' });
  expect(machine.digest()).toBe(digest);
});

it('a malformed request is rejected, and a query cannot write', () => {
  const { write, read } = upgraded();
  const compare = { key: 'a', end: '', field: 'lease', is: '=', operand: '0' };
  const others = ['grant', 'revoke', 'keepAlive', 'timeToLive'].map((op) => ({ op, lease: '1', ttlMs: 1 }));
  const valid = [put('a'), range('a', 'b'), txn(put('a')), { op: 'compact', revision: 1 }, ...others];
  const junk = [undefined, null, '', 'x', '#x', '\u0100', 'toString', -1, 0.5, 2 ** 60, [], [null], {}, true];
  const spoiled = (one: object) => Object.keys(one).flatMap((name) => junk.map((value) => ({ ...one, [name]: value })));
  const deep = Array.from({ length: 5_000 }).reduce((inner) => txn(inner), put('a'));
  for (const request of [
    ...junk,
    ...valid.flatMap(spoiled),
    ...spoiled(compare).map((one) => ({ ...txn(), compare: [one] })),
  ]) {
    try {
      write(request);
    } catch (error) {
      expect(error).toBeInstanceOf(CommandRejected);
    }
  }
  expect(() => write(deep)).toThrow(CommandRejected);
  expect(() => write({ ...put('a'), text: '{' })).toThrow(CommandRejected);
  expect(() => read(txn(put('a')))).toThrow('must not write');
});

async function withFolders(top: string, version?: number) {
  const map = new LoneMap({ version });
  await map.kv.txn({ then: times(1_000, (i) => set(`/${top}/${top}${100 + Math.floor(i / 10)}/${i % 10}`)) });
  await map.kv.setLimits({ maxKeysVisited: 100 });
  return async (request) => (await map.apply({ type: 'etcd', request })).value;
}

it.each(['städte', 'города', '都市', '🏙️'])('a range under /%s/ visits only the keys that it returns', async (top) => {
  const write = await withFolders(top);
  const folder = byteKey(`/${top}/${top}150`);
  const page = await write(txn(put('x'), range(folder, '0', { limit: 5 })));
  expect(page.outcomes[1]).toMatchObject({
    count: 500,
    more: true,
    pairs: times(5, (i) => ({ key: `${folder}/${i}` })),
  });
  expect(await write({ op: 'delete', key: `${folder}/`, end: `${folder}0`, previous: false })).toMatchObject({
    count: 10,
  });
});

it('an entry of application version 3 that visited too many keys is still rejected when it is replayed', async () => {
  const write = await withFolders('städte', 3);
  const count = range(byteKey('/städte/a'), byteKey('/städte/b'), { countOnly: true });
  expect(await write(txn(put('x'), count))).toEqual({ failure: 'limitExceeded' });
});

it.each([
  ['{"id":1234567890123456789}', true],
  ['[0.12345678901234567890123]', true],
  ['1e-999', true],
  ['{"a":1,"a":2}', true],
  ['{ "id": "1234567890123456789", "n": 1.50 }', false],
])('the value %s becomes bytes only if parsing would lose a part', (json, isBytes) => {
  expect(textOfBytes(Buffer.from(json))).toBe(isBytes ? `#${btoa(json)}` : json);
});
