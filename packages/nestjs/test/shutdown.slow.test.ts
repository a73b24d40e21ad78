import 'reflect-metadata';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NestFactory } from '@nestjs/core';
import { lock, tryLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { RaftModule } from '../src/index.ts';

it('an application that closes releases a lock in use only with releaseAfterMs', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'raft-nest-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  await using other = await joinCluster({ dir });
  const closeWithLock = async (name, options) => {
    const app = await NestFactory.createApplicationContext(RaftModule.forRoot({ dir, ...options }), { logger: false });
    await lock(app.get(KvClient), name, { ttlMs: 600_000 });
    await app.close();
  };
  await Promise.all([closeWithLock('kept', {}), closeWithLock('released', { releaseAfterMs: 0 })]);
  expect(await tryLock(other.kv, 'kept')).toBeNull();
  await using held = await tryLock(other.kv, 'released');
  expect(held).not.toBeNull();
}, 60_000);
