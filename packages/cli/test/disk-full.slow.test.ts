import { randomBytes } from 'node:crypto';
import { appendFileSync, mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SmallDisk, whyNoMount } from '../../testing/src/storage/mounts.js';
import { raft } from './support/shell.js';

const patiently = { timeout: 20_000, interval: 50 };

function fill(disk: SmallDisk): void {
  expect(() => {
    for (;;) appendFileSync(join(disk.path, 'filler'), Buffer.alloc(1 << 20));
  }).toThrow(/ENOSPC/);
  expect(statfsSync(disk.path).bavail).toBe(0);
}

/** A stopped node that has overwritten one key with 3 MB in all, on a disk of its own. */
async function usedNode(type: string) {
  const disk = new SmallDisk(96 << 20);
  const folder = mkdtempSync(join(tmpdir(), 'raft-full-'));
  const file = join(folder, 'n1.json');
  const consensus = {
    node_id: 'n1',
    peers: [{ id: 'n1', address: '127.0.0.1', port: 7_000 }],
    transport: { type: 'memory' },
    admin_api: { enabled: false },
    raft: { heartbeat_interval: '20ms', election_timeout_min: '200ms', election_timeout_max: '400ms' },
    storage: { type, path: join(disk.path, 'n1') },
  };
  writeFileSync(file, JSON.stringify({ consensus }));
  onTestFinished(() => {
    disk.remove();
    rmSync(folder, { recursive: true });
  });
  const start = async () => {
    const node = await createNode(file, { stateMachine: new KvStateMachine(), env: {} });
    onTestFinished(() => node.stop());
    await node.start();
    return node;
  };
  const node = await start();
  let value = '';
  for (let count = 0; count < 30; count++) {
    value = randomBytes(75_000).toString('base64');
    await node.apply({ type: 'set', key: 'kept', value });
  }
  await node.stop();
  return { disk, file, start, value };
}

describe.runIf(whyNoMount() === undefined).each(['sqlite', 'level', 'rocksdb', 'lmdb'])(
  '%s with 0 bytes free',
  (type) => {
    it('starts, serves reads, rejects writes, and accepts them when there is room', { timeout: 60_000 }, async () => {
      const { disk, start, value } = await usedNode(type);
      fill(disk);
      const node = await start();
      expect(await node.read({ type: 'get', key: 'kept' })).toMatchObject({ value: { value } });
      await expect.poll(() => node.why(), patiently).toContain('rejects writes');
      const write = () => node.apply({ type: 'set', key: 'other', value: 1 });
      await expect(write()).rejects.toMatchObject({ code: 'RAFT_STORAGE_UNAVAILABLE', retryable: true });
      rmSync(join(disk.path, 'filler'));
      await expect.poll(write, patiently).toBeDefined();
    });

    it('is compacted, and loses nothing', { timeout: 60_000 }, async () => {
      const { disk, file, start, value } = await usedNode(type);
      fill(disk);
      expect(await raft(['storage', 'compact', '-c', file])).toMatchObject({ code: 0, out: 'compacted\n' });
      expect(await (await start()).read({ type: 'get', key: 'kept' })).toMatchObject({ value: { value } });
    });
  },
);
