import { memoryStorage, RaftError } from '@raft/core';
import { expect, it, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/member-setting.ts';
import { contend } from '../../src/thread/contention.ts';

const listenError = (code) => new Error('cannot listen', { cause: { code } });

const takeOver = (start, more = {}) =>
  contend({
    dir: newFolder(),
    signal: new AbortController().signal,
    isTakeover: true,
    start,
    storage: async () => memoryStorage(),
    report() {},
    ...more,
  });

it("a process that takes over a directory's member retries the start if the port is still in use", async () => {
  const start = vi.fn().mockRejectedValueOnce(listenError('EADDRINUSE')).mockResolvedValue('started');
  expect(await takeOver(start)).toBe('started');
});

it('a takeover reports any other error without a retry', async () => {
  const error = listenError('EACCES');
  await expect(takeOver(vi.fn().mockRejectedValueOnce(error))).rejects.toBe(error);
});

const storeError = (details) => new RaftError('RAFT_STORAGE_UNAVAILABLE', 'cannot be opened', { details });

it('a takeover waits for a database that is read-only, without starting a node', async () => {
  const open = vi
    .fn()
    .mockRejectedValueOnce(storeError({ readOnly: true }))
    .mockResolvedValue(undefined);
  const start = vi.fn().mockResolvedValue('started');
  expect(await takeOver(start, { storage: async () => ({ open, close() {} }) })).toBe('started');
  expect([open.mock.calls.length, start.mock.calls.length]).toEqual([2, 1]);
});

it('a first start waits for a read-only database only once it has waited for the lock', async () => {
  const readOnly = storeError({ readOnly: true });
  await expect(takeOver(vi.fn().mockRejectedValue(readOnly), { isTakeover: false })).rejects.toBe(readOnly);
  const start = vi
    .fn()
    .mockRejectedValueOnce(storeError({ inUse: true }))
    .mockRejectedValueOnce(readOnly);
  expect(await takeOver(start.mockResolvedValue('started'), { isTakeover: false })).toBe('started');
});
