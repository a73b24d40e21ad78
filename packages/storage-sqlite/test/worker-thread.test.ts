import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Worker } from 'node:worker_threads';
import { silentLogger } from '@raft/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { isDiskQuick } from '../src/disk-probe.js';
import { ThreadedFile } from '../src/thread/threaded-file.js';
import { newPath, openStore, text } from './support/place.js';

vi.mock('../src/disk-probe.js');

const workerThread = 'always';

describe('the worker thread', () => {
  it.each([
    ['always', 'fast', true],
    ['never', 'slow', false],
    ['auto', 'fast', false],
    ['auto', 'slow', true],
  ] as const)('is used as the option says: %s on a %s disk', async (choice, disk, expected) => {
    vi.mocked(isDiskQuick).mockResolvedValue(disk === 'fast');
    expect((await openStore({ workerThread: choice })).hasWorkerThread).toBe(expected);
  });

  it('that cannot start is an error if it was demanded, and otherwise a warning', async () => {
    const start = vi.spyOn(ThreadedFile, 'start').mockRejectedValue(new Error('not permitted'));
    onTestFinished(() => start.mockRestore());
    vi.mocked(isDiskQuick).mockResolvedValue(false);
    const path = newPath();
    await expect(openStore({ path, workerThread })).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    const warn = vi.fn();
    const store = await openStore({ path, workerThread: 'auto', logger: { ...silentLogger, warn } });
    await store.set(text('a'), text('1'), { sync: true });
    expect(warn.mock.calls).toEqual([[expect.anything(), expect.stringContaining('block the event loop')]]);
  });

  it('that ends fails the pending write and all later ones, and the store reopens', async () => {
    const started = new Promise<Worker>((resolve) => process.once('worker', resolve));
    const store = await openStore({ workerThread });
    const worker = await started;
    await store.set(text('a'), text('1'), { sync: true });
    const ended = worker.terminate();
    await expect(store.set(text('b'), text('1'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
    await ended;
    await expect(store.set(text('c'), text('1'))).rejects.toMatchObject({ code: 'RAFT_STORAGE_FAILED' });
    await expect(store.close()).rejects.toThrow('the worker thread has ended');
    await store.open();
    expect(Buffer.from(await store.get(text('a')))).toEqual(Buffer.from('1'));
  });

  it('passes on warnings with their cause', async () => {
    const path = newPath();
    mkdirSync(`${path}-synced`);
    const warn = vi.fn();
    await openStore({ path, workerThread, logger: { ...silentLogger, warn } });
    const fields = { store: path, err: expect.objectContaining({ code: 'EISDIR' }) };
    expect(warn.mock.calls).toEqual([[fields, expect.stringContaining('lost writes may go unnoticed')]]);
  });

  it('reports lost writes until the loss is accepted', async () => {
    const store = await openStore({ workerThread });
    await store.set(text('a'), text('1'), { sync: true });
    const database = store.path;
    const mark = `${store.path}-synced`;
    await store.close();
    const older = readFileSync(database);
    await store.open();
    await store.set(text('b'), text('2'), { sync: true });
    const newerMark = readFileSync(mark);
    await store.close();
    rmSync(database);
    writeFileSync(database, older);
    writeFileSync(mark, newerMark);
    const lost = { code: 'RAFT_STORAGE_CORRUPT', fatal: true, details: { lostWrites: true, store: store.path } };
    await expect(store.open()).rejects.toMatchObject(lost);
    await store.openDamaged?.();
    await store.acceptLoss?.();
    await store.close();
    await store.open();
    const records = await store.getRange(text('a'), text('z'));
    expect(records.map(({ key, value }) => `${Buffer.from(key)}=${Buffer.from(value)}`)).toEqual(['a=1']);
  });
});
