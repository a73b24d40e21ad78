import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { type Line, recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { type RegistryBackend, type RegistryView, registryDiscovery } from '../../src/discovery/index.js';

const nothing = async (): Promise<void> => {};
const nobody: RegistryView = { nodes: [], position: '1' };
const never = new Promise<never>(() => {});

/** A discovery whose long polls are answered by `wait`. */
async function waiting(wait: () => Promise<RegistryView>, lines: Line[] = []) {
  const view: RegistryBackend['view'] = async (_, after) => (after === undefined ? nobody : wait());
  const options = { name: 'The registry', timeoutMs: 100, refreshIntervalMs: 100, logger: recordingLogger(lines) };
  const discovery = registryDiscovery({ put: nothing, remove: nothing, close: nothing, view }, options);
  await discovery.start();
  return { discovery, first: discovery.watch()[Symbol.asyncIterator]().next() };
}

it('a watch ends when the discovery stops, even if the registry hangs', async () => {
  const { discovery, first } = await waiting(() => never);
  await discovery.stop();
  expect((await first).done).toBe(true);
});

it('a registry that stops responding is polled again', async () => {
  const lines: Line[] = [];
  const { discovery } = await waiting(() => never, lines);
  await expect.poll(() => lines.length).toBeGreaterThan(1);
  expect(lines[0]?.message).toBe('The registry request failed; retrying');
  await discovery.stop();
});

it('a registry that returns long polls at once is not polled in a busy loop', async () => {
  let looks = 0;
  const { discovery } = await waiting(async () => {
    looks++;
    return nobody;
  });
  await sleep(500);
  expect(looks).toBeLessThan(5);
  await discovery.stop();
});

it('a registry whose watch keeps failing is polled with backoff', async () => {
  const lines: Line[] = [];
  const { discovery } = await waiting(() => Promise.reject(new Error('forbidden')), lines);
  await expect.poll(() => lines.length, { timeout: 30_000 }).toBeGreaterThanOrEqual(3);
  expect(lines.slice(0, 3).map(({ fields }) => fields.pauseMs)).toEqual([200, 400, 800]);
  await discovery.stop();
});

it('after a registry outage, missing nodes are not removed for a while', async () => {
  const node = (id: string, port = 1) => ({ id, address: 'memory', port });
  const looks: (readonly ReturnType<typeof node>[] | null)[] = [
    [node('a'), node('b', 2), node('b', 3)],
    null,
    [node('a')],
    [node('a'), node('b', 3), node('c')],
  ];
  const view: RegistryBackend['view'] = async () => {
    const nodes = looks.length > 1 ? looks.shift()! : looks[0]!;
    if (nodes === null) throw new Error('away');
    return { nodes, position: '1' };
  };
  const discovery = registryDiscovery(
    { put: nothing, remove: nothing, close: nothing, view },
    { name: 'The registry' },
  );
  await discovery.start();
  looks.unshift([node('a'), node('b', 2), node('b', 3)]);
  const seen: string[] = [];
  for await (const { type, node: one } of discovery.watch()) {
    // Of two registrations under one id the last one counts.
    seen.push(`${type} ${one.id} ${one.port}`);
    if (one.id === 'c') break;
  }
  expect(seen).toEqual(['added a 1', 'added b 3', 'added c 1']);
  await discovery.stop();
});

it('a stop ends a removal that the registry does not answer, and requests no other', async () => {
  const signals: AbortSignal[] = [];
  const remove = (signal: AbortSignal): Promise<void> => {
    signals.push(signal);
    return never;
  };
  const backend = { put: nothing, remove, close: nothing, view: async () => nobody };
  const discovery = registryDiscovery(backend, { name: 'The registry' });
  await discovery.start();
  await discovery.register({ id: 'a', address: '127.0.0.1', port: 1 });
  await Promise.allSettled([discovery.unregister(), discovery.stop()]);
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});
