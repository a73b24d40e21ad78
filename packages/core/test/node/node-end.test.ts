import { describe, expect, it, vi } from 'vitest';
import { memoryStorage, silentLogger } from '../../src/index.js';
import { after } from './support/clock.js';
import { TestCluster, until } from './support/cluster.js';

type Node = ReturnType<TestCluster['node']>;

async function fail(node: Node): Promise<void> {
  await node.apply({ add: 13 }).catch(() => {});
  await until(() => node.state === 'failed');
}

describe('the promise node.closed', () => {
  it('resolves once the node has stopped, and not before', async () => {
    const node = await new TestCluster(['a']).start('a');
    const state = node.closed.then(() => node.state);
    await after(500);
    void node.stop();
    expect(await state).toBe('stopped');
  });

  it.each([true, false])('resolves after a stop before the node runs (starting: %s)', async (isStarting) => {
    const node = new TestCluster(['a']).make('a');
    if (isStarting) node.start().catch(() => {});
    await node.stop();
    await expect(node.closed).resolves.toBeUndefined();
  });

  it('rejects with the failure once the storage is closed, also after a stop', async () => {
    const storage = memoryStorage();
    const close = vi.spyOn(storage, 'close');
    const node = await new TestCluster(['a']).start('a', { storage });
    const seen = node.closed.catch((error: unknown) => ({ error, closes: close.mock.calls.length }));
    await fail(node);
    expect(await seen).toEqual({ error: node.failure, closes: 1 });
    await node.stop();
    await expect(node.closed).rejects.toBe(node.failure);
  });

  it.each(['open', 'close'] as const)('rejects when the storage cannot %s', async (method) => {
    const storage = memoryStorage();
    vi.spyOn(storage, method).mockRejectedValue(new Error('no disk'));
    const node = new TestCluster(['a']).make('a', { storage });
    await expect(node.start().then(() => node.stop())).rejects.toThrow('no disk');
    await expect(node.closed).rejects.toThrow('no disk');
  });
});

describe('a failure', () => {
  it('makes a stop() that is called from the failure listener wait until the storage is closed', async () => {
    const storage = memoryStorage();
    const order = [];
    vi.spyOn(storage, 'close').mockImplementation(async () => {
      await after(100);
      order.push('closed');
    });
    const node = await new TestCluster(['a']).start('a', { storage });
    node.once('node.failed', () => node.stop().then(() => order.push('stopped')));
    await fail(node);
    await until(() => order.length === 2);
    expect(order).toEqual(['closed', 'stopped']);
  });

  it('causes a process warning with the cause if the program would not notice it otherwise', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const node = await new TestCluster(['a']).start('a');
    await fail(node);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('node a has failed'), {
      type: 'RaftNodeFailedWarning',
      code: node.failure!.code,
      detail: expect.stringContaining('TypeError: thirteen'),
    });
  });

  it.each(['logger', 'listener', 'closed'])('causes no process warning in a program that uses %s', async (way) => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const logger = { ...silentLogger, child: () => logger };
    const node = await new TestCluster(['a']).start('a', way === 'logger' ? { logger } : {});
    if (way === 'listener') node.once('node.failed', () => {});
    if (way === 'closed') node.closed.catch(() => {});
    await fail(node);
    expect(warn).not.toHaveBeenCalled();
  });
});
