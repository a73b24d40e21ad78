import { setTimeout as sleep } from 'node:timers/promises';
import { MemoryRegistry, memoryDiscovery } from '@raft/core';
import { discoveryConformance } from '@raft/testing/discovery';
import { expect, it, onTestFinished, vi } from 'vitest';
import { collect } from './audit/collect.js';

function registryForTenClients({ waits = false } = {}) {
  const registry = new MemoryRegistry();
  const clients = new Set();
  const create = () => {
    const sound = memoryDiscovery({ registry });
    return {
      ...sound,
      async start() {
        while (waits && clients.size === 10) await sleep(5);
        if (clients.size === 10) throw new Error('too many clients');
        clients.add(sound);
        await sound.start();
      },
      stop: () => sound.stop().finally(() => clients.delete(sound)),
    };
  };
  return { create };
}

function testLongList(options = {}): Promise<void> {
  const subject = { name: 'a small registry', setup: registryForTenClients, ...options };
  const { tests } = collect((runner) => discoveryConformance(subject, runner));
  return tests.get('lists and watches all nodes, however many pages they fill')();
}

it('a registry that limits its clients passes with a warning, unless more nodes are asked for', async () => {
  const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warning.mockRestore());
  await testLongList();
  expect(warning).toHaveBeenCalledWith(expect.stringContaining('longer lists are not covered'));
  await expect(testLongList({ nodes: 20 })).rejects.toThrow('too many clients');
});

it('a registry whose clients wait for a free connection passes with a warning', async () => {
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warnings.mockRestore());
  await testLongList({ setup: () => registryForTenClients({ waits: true }), patienceMs: 200 });
  expect(warnings).toHaveBeenCalledWith(expect.stringContaining('took only 7 nodes'));
});

it('a registry may take longer than patienceMs for all stops together', async () => {
  const registry = new MemoryRegistry();
  let queue = Promise.resolve();
  const create = (sound = memoryDiscovery({ registry })) => ({
    ...sound,
    stop() {
      queue = queue.then(() => sleep(2)).then(() => sound.stop());
      return queue;
    },
  });
  await expect(testLongList({ setup: () => ({ create }), patienceMs: 150 })).resolves.toBeUndefined();
});
