import { expect, it } from 'vitest';
import { type RegistryView, registryDiscovery } from '../../src/discovery/index.js';

/** A library that is given a signal for a call listens to it for as long as the signal lives: here that was the whole watch. */
it('each poll of a registry has its own signal', async () => {
  const looks: AbortSignal[] = [];
  const nothing = async (): Promise<void> => {};
  const view = async (signal: AbortSignal): Promise<RegistryView> => {
    looks.push(signal);
    return { nodes: [{ id: 'a', address: 'host', port: looks.length }], position: '' };
  };
  const discovery = registryDiscovery({ put: nothing, remove: nothing, close: nothing, view }, { name: 'test' });
  await discovery.start();
  const changes = discovery.watch()[Symbol.asyncIterator]();
  for (let i = 0; i < 20; i++) await changes.next();
  expect(new Set(looks).size).toBe(looks.length);
  await discovery.stop();
});
