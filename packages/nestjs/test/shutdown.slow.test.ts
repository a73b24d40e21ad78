import 'reflect-metadata';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { lock, queue, tryLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { RaftModule, RaftWorker } from '../src/index.ts';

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

it.each([true, false])(
  "a job that gives up at the signal of an application's earlier lock is not completed, with thread: %s",
  async (thread) => {
    const dir = mkdtempSync(join(tmpdir(), 'raft-nest-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const begun = Promise.withResolvers();
    class Work {
      job() {
        begun.resolve();
        return once(held.signal, 'abort').then(() => held.release());
      }
    }
    RaftWorker('q')(Work.prototype, 'job', Object.getOwnPropertyDescriptor(Work.prototype, 'job'));
    class App {}
    Module({ imports: [RaftModule.forRoot({ dir, thread, drainMs: 0 })], providers: [Work] })(App);
    const app = await NestFactory.createApplicationContext(App, { logger: false });
    const held = await lock(app.get(KvClient), 'x');
    await queue(app.get(KvClient), 'q').push(1);
    await begun.promise;
    await app.close();
    await using next = await joinCluster({ dir });
    expect(await queue(next.kv, 'q').status()).toMatchObject({ waiting: 1, completed: 0 });
  },
  60_000,
);
