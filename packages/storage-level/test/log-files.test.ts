import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { levelStorage } from '@raft/storage-level';
import { describe, expect, it, onTestFinished } from 'vitest';
import { crc32c } from '../src/crc32c.js';
import { isCorrupt } from '../src/log-files.js';
import { levelSubject } from './support/subject.js';

const engines = ['leveldb', 'rocksdb'] as const;

/** The log of a store that was killed after some batches: the larger ones stretch over several blocks. */
async function logOf(engine: (typeof engines)[number]): Promise<Buffer> {
  const subject = levelSubject(engine, () => '');
  const path = await subject.setup();
  onTestFinished(() => subject.teardown(path));
  const store = levelStorage({ path, engine });
  await store.open();
  for (const size of [10, 100_000, 20, 40_000, 30]) {
    await store.set(Buffer.from(`k${size}`), Buffer.alloc(size, 'x'), { sync: true });
  }
  const name = readdirSync(path).findLast((file) => file.endsWith('.log'));
  const log = readFileSync(join(path, name ?? ''));
  await store.close();
  return log;
}

const spoilt = (log: Buffer, at: number): Buffer => {
  const copy = Buffer.from(log);
  copy[at]! ^= 1;
  return copy;
};

it('crc32c gives the value of the standard', () => {
  expect(crc32c(Buffer.from('123456789'))).toBe(0xe3069283);
});

describe.each(engines)('a log of %s', (engine) => {
  it('is valid when complete, and when a power cut has truncated it anywhere', async () => {
    const log = await logOf(engine);
    for (let length = log.length; length > 0; length -= 997) expect(isCorrupt(log.subarray(0, length))).toBe(false);
  });

  it('is valid when its last batch was partly written', async () => {
    const log = await logOf(engine);
    const last = log.lastIndexOf('k40000');
    const torn = Buffer.concat([log.subarray(0, last + 100), Buffer.alloc(8_192), log.subarray(last + 8_292, -60)]);
    expect(isCorrupt(torn)).toBe(false);
  });

  it('with a flipped bit before its last batch is corrupt', async () => {
    const log = await logOf(engine);
    const last = log.lastIndexOf('k30');
    for (let at = 1; at < last - 60; at += 7_919) expect(isCorrupt(spoilt(log, at)), `at ${at}`).toBe(true);
  });

  it('with a flipped bit in a length of its last block is corrupt', async () => {
    const log = await logOf(engine);
    // After the format marker.
    const second = 7 + log.readUInt16LE(4);
    const short = log.subarray(0, log.indexOf('k100000') - 21);
    expect(isCorrupt(Buffer.concat([spoilt(short.subarray(0, second), 5), short.subarray(second)]))).toBe(true);
  });

  it('that is corrupt is rejected at start and left unchanged', async () => {
    const subject = levelSubject(engine, () => '');
    const path = await subject.setup();
    onTestFinished(() => subject.teardown(path));
    const store = levelStorage({ path, engine });
    await store.open();
    await store.set(Buffer.from('a'), Buffer.from('unmistakable'), { sync: true });
    await store.close();
    const file = join(path, readdirSync(path).find((name) => name.endsWith('.log')) ?? '');
    const log = readFileSync(file);
    writeFileSync(file, spoilt(log, log.indexOf('unmistakable')));
    await expect(store.open()).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
    writeFileSync(file, log);
    await store.open();
    expect(String(await store.get(Buffer.from('a')))).toBe('unmistakable');
    await store.close();
    rmSync(file, { force: true });
  });
});
