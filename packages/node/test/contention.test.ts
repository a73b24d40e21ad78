import { memoryStorage } from '@raft/core';
import { expect, it, vi } from 'vitest';
import { contend } from '../src/thread/contention.ts';
import { newFolder } from './support/setting.ts';

const listenError = (code) => new Error('cannot listen', { cause: { code } });

const takeOver = (start) =>
  contend({
    dir: newFolder(),
    signal: new AbortController().signal,
    isTakeover: true,
    start,
    storage: async () => memoryStorage(),
    report() {},
  });

it("a process that takes over a directory's member retries the start if the port is still in use", async () => {
  const start = vi.fn().mockRejectedValueOnce(listenError('EADDRINUSE')).mockResolvedValue('started');
  expect(await takeOver(start)).toBe('started');
});

it('a takeover reports any other error without a retry', async () => {
  const error = listenError('EACCES');
  await expect(takeOver(vi.fn().mockRejectedValueOnce(error))).rejects.toBe(error);
});
