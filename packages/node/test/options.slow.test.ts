/** Tests the options that no other test file covers. */
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { createStorage } from '@raft/config';
import { lock, tryLock } from '@raft/coordination';
import { RaftNode } from '@raft/core';
import { expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder, quiet, recordingLogger } from '../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../src/index.ts';

it('a member with a different secret cannot join', async () => {
  const peers = (await freePorts(2)).map((port, i) => `${'ab'[i]}=127.0.0.1:${port}`);
  const logger = recordingLogger();
  const abort = new AbortController();
  const joining = Promise.allSettled(
    [...'ab'].map((id) =>
      joinCluster({
        id,
        peers,
        dir: newFolder(),
        secret: `${id} is a long enough text for this test`,
        logger,
        signal: abort.signal,
      }),
    ),
  );
  await expect.poll(() => logger.warnings.join('\n')).toMatch(/a different cluster secret/);
  abort.abort('enough');
  expect((await joining).map(({ reason }) => reason)).toEqual(['enough', 'enough']);
});

it('followRestores lets a process go on with a restored cluster', async () => {
  const [adminPort] = await freePorts(1);
  const dir = newFolder();
  const endpoints = `127.0.0.1:${adminPort}`;
  await using lost = await joinCluster({ dir: newFolder(), adminPort, config: quiet });
  await using following = await joinCluster({ endpoints, followRestores: true });
  await using staying = await joinCluster({ endpoints });
  await lost.kv.set('key', 1);
  const { storage } = await createStorage({ node_id: 'a', storage: { path: dir } });
  await RaftNode.restore(Readable.from(lost.backup()), storage);
  await lost.stop();
  await using _restored = await joinCluster({ dir, adminPort, config: quiet });
  await expect.poll(() => following.kv.get('key')).toMatchObject({ value: 1 });
  await expect(staying.kv.get('key')).rejects.toMatchObject({ code: 'RAFT_CLUSTER_MISMATCH' });
});

it.each([
  [{ timeoutMs: 50_000 }, 6_000, true],
  [{ timeoutMs: 0 }, 3_000, false],
  [{ timeoutMs: 50_000, graceful: false }, 500, false],
])(
  'stop(%j) waits for a holder that releases its lock after %i ms only if the options allow it (the lock is released: %s)',
  async (options, neededMs, isReleased) => {
    const dir = newFolder();
    await using observer = await joinCluster({ dir });
    const { kv, stop } = await joinCluster({ dir });
    const held = await lock(kv, 'report', { ttlMs: 600_000 });
    await Promise.all([stop(options), sleep(neededMs).then(() => held.release())]);
    await using next = await tryLock(observer.kv, 'report');
    expect(next !== null).toBe(isReleased);
  },
);
