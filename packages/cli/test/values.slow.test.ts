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

  it('as an argument is printed as it was written', async () => {
    expect(await run(['put', 'v', '1.10', '--json', '--if-version', '0', '--ttl', '1h'])).toMatchObject({ code: 0 });
    expect(await kv.get('v')).toMatchObject({ value: 1.1, lease: expect.any(String) });
    expect((await run(['get', 'v'])).out).toBe('1.10\n');
    expect((await run(['list', 'v'])).out).toMatch(/ 1\.10\n$/);
    expect(JSON.parse((await run(['get', 'v', '-o', 'json'])).out).data.value).toBe(1.1);
    expect(await run(['put', 'v', '1.20', '--if-version', '0', '--json'])).toMatchObject(failure('has version'));
    expect((await run(['put', 'v', '"x"'])).notes).toBe('');
    expect(await storedAt('v')).toBe('x');
  });

  it('is refused under a key that is not UTF-8', async () => {
    expect(await run(['put', 'caf\ufffd', '1'])).toMatchObject(failure('the key has bytes that are not UTF-8'));
  });

  it('can be a dash or empty', async () => {
    expect(await run(['put', 'b', '-', '--string'], 'input')).toMatchObject({ code: 0, notes: '' });
    await run(['put', 'c', '--file', '-'], '');
    expect([await storedAt('b'), await storedAt('c')]).toEqual(['-', '']);
  });

  it.each([
    [['-'], '', 'is empty'],
    [['-'], undefined, 'there is no input'],
    [['1.10'], undefined, 'read 1.10 as 1.1'],
    [['caf\ufffd', '--string'], undefined, 'not UTF-8'],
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

  it('is imported with every key and value as it was, except those of granted leases', async () => {
    await kv.setMany(Array.from({ length: 1_100 }, (_, i) => ({ key: `e/${i}`, value: { i } })));
    await kv.set('e/bytes that are JSON', Buffer.from('5'));
    for (const [key, text] of [
      ['e/\xff\n', '#AP8='],
      ['e/spaced', '{ "id": 123 }\n'],
      [`e/${'long'.repeat(1_100)}`, '1.10'],
    ]) {
      await writeEtcd(cluster.leader.node, { op: 'put', key, text, lease: '', previous: false });
    }
    const before = await stored();
    await kv.set('e/session', 1, { lease: (await kv.grant({ ttlMs: 600_000 })).id });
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
    ['the field lease', (lines) => lines.with(700, '{"key":"e/x","value":1,"lease":"5"}')],
    ['ttlMs must be', (lines) => lines.with(700, '{"key":"e/x","value":1,"ttlMs":0}')],
    ['ageMs must be', (lines) => lines.with(700, '{"key":"e/x","value":1,"ageMs":5}')],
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

  it('has the time that a key has left, also after a later write has replaced its lease', async () => {
    await kv.set('t/a', Buffer.of(1), { ttlMs: 600_000 });
    const revision = String(await kv.revision());
    await kv.set('t/a', 2, { ttlMs: 500_000 });
    const { bytes } = await run(['export', '--namespace', 't/', '--revision', revision]);
    expect(await run(['import', '-', '--namespace', 'u/'], bytes)).toMatchObject({ code: 0 });
    const { value, lease } = await kv.get('u/a');
    expect(value).toEqual(Buffer.of(1));
    expect((await kv.timeToLive(lease)).ttlMs).toSatisfy((ms) => ms > 400_000 && ms <= 500_000);
  });

  it.each([null, { maxAgeMs: 86_400_000 }])('keeps the ids of completed jobs (retention: %o)', async (completed) => {
    const [from, to] = ['from', 'to'].map((name) => `${name}-${completed !== null}/`);
    const [source, target] = [from, to].map((prefix) => queue(kv.namespace(prefix), 'pay'));
    if (completed) await source.setRetention({ completed });
    await source.push(950, { id: 'order-7' });
    await (await source.take()).ack({ result: 'paid' });
    // As from a cluster that has run for longer.
    const file = `${(await run(['export', '--namespace', from])).bytes}`
      .replace(/"(until|at)":(\d+)/g, (_, name, ms) => `"${name}":${9e12 + Number(ms)}`)
      .replace('"id":"order-7"', '$&,"rev":9000000');
    expect(await run(['import', '-', '--namespace', to], file)).toMatchObject({ code: 0 });
    expect(await target.finished(await target.push(950, { id: 'order-7' }), { timeoutMs: 5_000 })).toBe('paid');
    const { entries } = await kv.range({ prefix: `${to}_coordination/queue/pay/results/` });
    expect(entries.map(({ value }) => [value.until < 1e12, value.at < 1e12, value.rev])).toEqual([
      [true, true, undefined],
    ]);
  });

  it("keeps the ids beyond a retention's count, and the dead letter that holds up a group", async () => {
    const [source, target] = ['count-from/', 'count-to/'].map((prefix) => queue(kv.namespace(prefix), 'pay'));
    await source.setRetention({ completed: { maxCount: 0 }, dead: { maxCount: 0 } });
    const options = [{ id: 'paid' }, { id: 'failed' }, { group: 'g' }, { group: 'g' }];
    await source.pushMany(options, { attempts: 1, each: (own) => own });
    for (const end of ['ack', 'nack', 'nack']) await (await source.take())[end]();
    await expect.poll(() => source.counts()).toMatchObject({ completed: 0, dead: 1 });
    const file = `${(await run(['export', '--namespace', 'count-from/'])).bytes}`;
    expect(await run(['import', '-', '--namespace', 'count-to/'], file)).toMatchObject({ code: 0 });
    for (const id of ['paid', 'failed']) await target.push(1, { id });
    expect(await target.status()).toMatchObject({ waiting: 1, heldJobs: 1, dead: 1 });
  });

  it('with JSON that would be rounded is imported as bytes, and no command stores it as JSON', async () => {
    const pair = { key: 'rounded', value: '{"id":12345678901234567891}', encoding: 'json' };
    await expect(kv.commands.textTxn({ then: [{ ...pair, type: 'set' }] }, {})).rejects.toThrow('would be rounded');
    const sent = await raft(['apply', JSON.stringify({ type: 'txn', then: [{ ...pair, type: 'set' }] })], {
      RAFT_ENDPOINT: cluster.leader.server.url,
    });
    expect(sent).toMatchObject(failure('would be rounded'));
    await run(['import', '-'], JSON.stringify(pair));
    expect(await storedAt('rounded')).toEqual(Buffer.from(pair.value));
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
