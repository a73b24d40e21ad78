import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { lock, queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { readEtcd, writeEtcd } from '@raft/kv/etcd';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-values-'));
let cluster: Cluster;
let kv: KvClient;

beforeAll(async () => {
  cluster = await startCluster(['a']);
  kv = new KvClient(cluster.leader.node);
  await vi.waitUntil(() => cluster.leader.node.clusterInfo().applicationVersion >= 3, { timeout: 20_000 });
});
afterAll(async () => {
  await cluster[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

/** The input comes in chunks of 7 bytes, which split characters and lines. */
async function run(args: string[], input?: Buffer | string) {
  const chunks = [];
  const piped = Buffer.from(input ?? '');
  const parts = Array.from({ length: Math.ceil(piped.length / 7) }, (_, i) => piped.subarray(7 * i, 7 * i + 7));
  const io = {
    outBytes: async (bytes) => void chunks.push(bytes),
    ...(input !== undefined && { input: () => Readable.from(parts) }),
  };
  const finished = await raft(['kv', ...args], { RAFT_ENDPOINT: cluster.leader.server.url }, [], undefined, io);
  return { ...finished, bytes: Buffer.concat(chunks) };
}

const storedAt = async (key: string) => (await kv.get(key))?.value;
const failure = (text: string) => ({ code: 1, notes: expect.stringContaining(text) });
const binary = Buffer.from(Array.from({ length: 256 }, (_, i) => i));

describe('a value', () => {
  it.each([
    ['hello\n', 'hello\n'],
    ['\ufeffa\r\n\tb\0\u001b[1m 🦀', '\ufeffa\r\n\tb\0\u001b[1m 🦀'],
    ['{\n  "b": 1.50,\n  "1": "\\u00e9"\n}\n', { b: 1.5, 1: 'é' }],
    ['"quoted"', '"quoted"'],
    ['{"id":12345678901234567891}', '{"id":12345678901234567891}'],
    ['{"a":1,"a":2}', '{"a":1,"a":2}'],
    ['{broken', '{broken'],
    ['-0', -0],
    [binary, binary],
  ])('from a pipe comes back exactly: %j', async (content, read) => {
    expect(await run(['put', 'k', '-'], content)).toMatchObject({ code: 0, notes: '' });
    expect((await run(['get', 'k', '--raw'])).bytes).toEqual(Buffer.from(content));
    expect(await storedAt('k')).toEqual(read);
  });

  it('from a file has the type that a flag asks for', async () => {
    const file = join(folder, 'value');
    writeFileSync(file, '42');
    const types = { '--string': '42', '--json': 42, '--bytes': Buffer.from('42') };
    for (const [flag, read] of Object.entries(types)) {
      await run(['put', 'k', '--file', file, flag]);
      expect([await storedAt('k'), `${(await run(['get', 'k', '--raw'])).bytes}`]).toEqual([read, '42']);
    }
    expect(await run(['get', 'k'])).toMatchObject({ out: 'NDI=\n', notes: expect.stringContaining('--raw') });
  });

  it('as an argument is printed as it was written, and programs read it as before', async () => {
    const warned = { code: 0, notes: expect.stringContaining('as the number 1.1. Use --string') };
    expect(await run(['put', 'v', '1.10', '--if-version', '0', '--ttl', '1h'])).toMatchObject(warned);
    expect(await kv.get('v')).toMatchObject({ value: 1.1, lease: expect.any(String) });
    expect((await run(['get', 'v'])).out).toBe('1.10\n');
    expect((await run(['list', 'v'])).out).toMatch(/ 1\.10\n$/);
    expect(JSON.parse((await run(['get', 'v', '-o', 'json'])).out).data.value).toBe(1.1);
    expect(await run(['put', 'v', '1.20', '--if-version', '0', '--json'])).toMatchObject(failure('has version'));
    expect((await run(['put', 'v', '"x"'])).notes).toContain('without its quotes');
    expect(await storedAt('v')).toBe('x');
  });

  it('that is a dash is stored with a warning if there is no input, or with --string', async () => {
    for (const finished of [await run(['put', 'a', '-']), await run(['put', 'b', '-', '--string'], 'input')]) {
      expect(finished).toMatchObject({ code: 0, notes: expect.stringContaining('--file -') });
    }
    await run(['put', 'c', '--file', '-'], '');
    expect([await storedAt('a'), await storedAt('b'), await storedAt('c')]).toEqual(['-', '-', '']);
  });

  it.each([
    [['-'], '', 'is empty'],
    [[], undefined, 'is missing'],
    [['x', '--file', '-'], 'y', 'not both'],
    [['--file', join(folder, 'missing')], undefined, 'ENOENT'],
    [['--file', '-', '--string'], binary, 'not UTF-8'],
    [['text', '--json'], undefined, 'not JSON'],
  ])('is refused with %j', async (args, input, text) => {
    expect(await run(['put', 'refused', ...args], input)).toMatchObject(failure(text));
    expect(await kv.get('refused')).toBeNull();
  });
});

describe('an export', () => {
  const all = { op: 'range', key: 'e/', end: 'e0', limit: 0, revision: 0, order: 'none', sortBy: 'key' };
  const off = { keysOnly: false, countOnly: false, minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0 };
  const stored = async () =>
    (await readEtcd(cluster.leader.node, { ...all, ...off })).value.pairs.map(({ key, text }) => [key, text]);
  let exported: string;

  it('is imported with every key and value as it was, except those that expire', async () => {
    await kv.setMany(Array.from({ length: 1_100 }, (_, i) => ({ key: `e/${i}`, value: { i } })));
    await kv.set('e/bytes that are JSON', Buffer.from('5'));
    for (const [key, text] of [
      ['e/\xff\n', '#AP8='],
      ['e/spaced', '{ "id": 12345678901234567891 }\n'],
      [`e/${'long'.repeat(1_100)}`, '1.10'],
    ]) {
      await writeEtcd(cluster.leader.node, { op: 'put', key, text, lease: '', previous: false });
    }
    const before = await stored();
    await kv.set('e/session', 1, { ttlMs: 600_000 });
    const { bytes, notes } = await run(['export', 'e/']);
    expect(notes).toMatch(/exported 1104 keys.*left out 1 key with a lease/);
    expect((await run(['list', 'e/s', '--keys-only'])).out).toBe('e/session\ne/spaced\n');
    exported = `${bytes}`;
    expect(await run(['import', '-'], exported)).toMatchObject(failure('replace those of the same name'));
    await kv.deleteRange({ prefix: 'e/' });
    expect(await run(['import', '-'], exported)).toMatchObject({ code: 0, out: 'copied 1104 keys\n' });
    expect(await stored()).toEqual(before);
    await kv.deleteRange({ prefix: 'e/' });
  });

  it.each([
    ['is cut off', (lines) => lines.slice(0, 700)],
    ['has 1103 of its 1104 keys', (lines) => lines.toSpliced(600, 1)],
    ['line 701', (lines) => lines.with(700, '{"key":"e/x"')],
    ['not a string of base64', (lines) => lines.with(700, '{"key":"e/x","value":"*","encoding":"base64"}')],
    ['the field ttlMs', (lines) => lines.with(700, '{"key":"e/x","value":1,"ttlMs":5}')],
    ['would be rounded', (lines) => lines.with(700, '{"key":"e/x","value":12345678901234567891}')],
    ['format version 2', (lines) => lines.with(0, '{"format":"raft-kv-export","version":2}')],
    ['not a sequence number', (lines) => lines.with(-2, '{"keys":1104,"sequence":9e15}')],
    ['is empty', () => []],
  ])('that is damaged writes nothing: %s', async (text, damage) => {
    const file = join(folder, 'damaged');
    writeFileSync(file, damage(exported.split('\n')).join('\n'));
    expect(await run(['import', file])).toMatchObject(failure(text));
    expect(await kv.count('e/')).toBe(0);
  });

  it('of a cluster that has run for longer keeps the order of jobs and keys, and no fencing token goes back', async () => {
    await using old = await startCluster(['a']);
    const source = new KvClient(old.leader.node);
    await source.commands.raiseSequence(1e12, {});
    await queue(source, 'ordered').push('first', { group: 'ann' });
    const append = async (to) =>
      (await to.txn({ then: [{ type: 'append', prefix: 'log/', value: 1 }] })).results[0].key;
    const appended = await append(source);
    const held = await lock(source, 'l');
    await held.release();
    const file = (await raft(['kv', 'export'], { RAFT_ENDPOINT: old.leader.server.url })).out;
    expect(await run(['import', '-', '--yes'], file)).toMatchObject({ code: 0, notes: '' });
    await using next = await lock(kv, 'l');
    expect(next.token).toBeGreaterThan(held.token);
    expect((await append(kv)) > appended).toBe(true);
    await queue(kv, 'ordered').push('second', { group: 'ann' });
    expect((await queue(kv, 'ordered').take()).value).toBe('first');
  });

  it('without a sequence number takes it from job ids, and not from any key that ends in digits', async () => {
    const keys = ['_coordination/queue/old/jobs/0002000000000000', 'cards/4111111111111111'];
    await run(['import', '-', '--yes'], keys.map((key) => JSON.stringify({ key, value: 1 })).join('\n'));
    expect(await queue(kv, 'old').push(2)).toBe('0002000000000001');
  });

  it('may be written by hand, and imported in part', async () => {
    const lines = '\ufeff{ "key": "h/a", "value": 1 }\r\n\r\n{"key":"i/b","value":2}';
    expect(await run(['import', '-', '--prefix', 'h/'], lines)).toMatchObject({ out: 'copied 1 key\n' });
    expect([await storedAt('h/a'), await storedAt('i/b')]).toEqual([1, undefined]);
  });
});

it.each([
  ['younger', 1, 3_600_000, 'delayed'],
  ['older', 1e12, 300, 'waiting'],
])('delayed jobs from a %s cluster keep their dates', async (name, due, delayMs, state) => {
  const jobs = queue(kv.namespace(`${name}/`), 'q');
  await jobs.pushMany(Array(600).fill(1), { delayMs: 3_600_000 });
  const { bytes } = await run(['export', `${name}/`]);
  await kv.deleteRange({ prefix: `${name}/` });
  const file = join(folder, name);
  writeFileSync(file, `${bytes}`.replace(/"due":\d+,"dueAt":\d+/g, `"due":${due},"dueAt":${Date.now() + delayMs}`));
  expect(await run(['import', file])).toMatchObject({ code: 0 });
  await vi.waitFor(async () => expect(await jobs.counts()).toMatchObject({ [state]: 600 }), 20_000);
});
