import { describe, expect, it, vi } from 'vitest';
import { type Discovery, LeadershipChecker, memoryStorage, memoryTransport } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { addressOf, TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

const broken = new Error('broken');
const faults = {
  throws(): never {
    throw broken;
  },
  rejects: (): Promise<never> => Promise.reject(broken),
  'returns no promise': (): never => undefined as never,
  'does not answer': (): Promise<never> => new Promise(() => {}),
};
type Fault = keyof typeof faults;
const allFaults = Object.keys(faults) as Fault[];

/** A lone member that is not started, and its parts. */
function member(more: Parameters<TestCluster['make']>[1] = {}) {
  const cluster = new TestCluster(['a']);
  const transport = memoryTransport({ network: cluster.network, port: addressOf('a').port });
  const parts = { storage: memoryStorage(), transport, ...more };
  return { node: cluster.make('a', parts), ...parts };
}

describe('a stop closes the storage', () => {
  describe.each(['unregister', 'stop', 'watch'])('if %s of the discovery', (method) => {
    it.each(allFaults)('%s', async (fault) => {
      const idle = { start() {}, register() {}, unregister() {}, stop() {}, getNodes: () => [], watch: () => [] };
      const hook =
        method === 'watch' ? () => ({ [Symbol.asyncIterator]: () => ({ next: faults[fault] }) }) : faults[fault];
      const { node, storage } = member({ discovery: { ...idle, [method]: hook } as unknown as Discovery });
      await node.start();
      await node.barrier();
      const began = clock.now();
      await node.stop();
      expect(clock.now() - began).toBeLessThan(4_500);
      await storage.open();
    });
  });

  it.each(['throws', 'rejects'] as const)('and reports the error if the transport %s', async (fault) => {
    const { node, storage, transport } = member();
    vi.spyOn(transport, 'stop').mockImplementation(faults[fault]);
    await node.start();
    await expect(node.stop()).rejects.toBe(broken);
    await expect(node.closed).rejects.toMatchObject({ cause: broken });
    expect(node.state).toBe('stopped');
    await storage.open();
  });

  it('and names the transport if that does not answer', async () => {
    const { node, storage, transport } = member();
    vi.spyOn(transport, 'stop').mockImplementation(faults['does not answer']);
    await node.start();
    const stopped = node.stop({ graceful: false }).catch((error: Error) => error.message);
    await after(2_500);
    await storage.open();
    expect(await stopped).toContain('its transport has not stopped');
  });

  it('if it overtakes a transport that is slow to start, and stops that transport afterwards', async () => {
    const { node, storage, transport } = member();
    const stop = vi.spyOn(transport, 'stop');
    vi.spyOn(transport, 'start').mockImplementation(() => after(60_000));
    const started = node.start().catch((error: unknown) => error);
    await after(100);
    await node.stop();
    await storage.open();
    expect(await started).toMatchObject({ code: 'RAFT_STOPPED' });
    await node.closed;
    stop.mockClear();
    await after(60_000);
    expect(stop).toHaveBeenCalledOnce();
  });
});

it('a stop waits for a registry that is slow, before it stops the discovery', async () => {
  const steps = [];
  const unregister = () => after(3_000).then(() => void steps.push('unregistered'));
  const idle = { start() {}, register() {}, getNodes: () => [], watch: () => [] };
  const { node } = member({ discovery: { ...idle, unregister, stop: () => steps.push('stopped') } });
  await node.start();
  await node.barrier();
  await node.stop();
  expect(steps).toEqual(['unregistered', 'stopped']);
});

describe("the error of a transport's stop reaches the caller", () => {
  it('if the stop overtakes a slow start', async () => {
    const { node, transport } = member();
    vi.spyOn(transport, 'start').mockImplementation(() => after(3_000));
    vi.spyOn(transport, 'stop').mockImplementation(faults.rejects);
    node.start().catch(() => {});
    await after(100);
    await expect(node.stop()).rejects.toBe(broken);
  });

  it('if the storage fails too', async () => {
    const { node, storage, transport } = member();
    await node.start();
    vi.spyOn(transport, 'stop').mockImplementation(faults.rejects);
    vi.spyOn(storage, 'close').mockRejectedValue(new Error('also broken'));
    await expect(node.stop()).rejects.toBe(broken);
  });
});

it('a stop ends the streams of events if the storage fails to close', async () => {
  const { node, storage } = member();
  await node.start();
  vi.spyOn(storage, 'close').mockImplementation(faults.throws);
  await expect(node.stop()).rejects.toBe(broken);
  expect((await node.events().next()).done).toBe(true);
});

describe('a failed start rejects with the code of the part, and closes the storage', () => {
  async function expectFailure({ node, storage }: ReturnType<typeof member>, code: string): Promise<void> {
    await expect(node.start()).rejects.toMatchObject({ code });
    expect(node.state).toBe('failed');
    await expect(node.closed).rejects.toBe(node.failure);
    await node.stop();
    vi.restoreAllMocks();
    await storage.open();
  }

  describe.each(['throws', 'rejects'] as const)('if it %s', (fault) => {
    it.each([
      ['storage', 'open', 'RAFT_STORAGE_UNAVAILABLE'],
      ['storage', 'getRange', 'RAFT_STORAGE_FAILED'],
      ['storage', 'batch', 'RAFT_STORAGE_FAILED'],
      ['transport', 'start', 'RAFT_TRANSPORT_UNAVAILABLE'],
    ] as const)('in %s.%s', async (part, method, code) => {
      const parts = member();
      vi.spyOn(parts[part] as unknown as Record<string, () => unknown>, method).mockImplementation(faults[fault]);
      await expectFailure(parts, code);
    });

    it.each(['lastApplied', 'restore'])('in %s of the state machine', async (method) => {
      const { node, storage } = member();
      await node.start();
      await node.apply({ add: 1 });
      await node.snapshot();
      await node.stop();
      const stateMachine = Object.assign(new Counter(), { [method]: faults[fault] });
      await expectFailure(member({ storage, stateMachine }), 'RAFT_STATE_MACHINE_FAILED');
    });
  });

  it.each(allFaults)('also if the close then %s', async (fault) => {
    const parts = member();
    const close = parts.storage.close.bind(parts.storage);
    vi.spyOn(parts.transport, 'start').mockImplementation(faults.rejects);
    vi.spyOn(parts.storage, 'close').mockImplementation(() => {
      void close();
      return faults[fault]();
    });
    await expectFailure(parts, 'RAFT_TRANSPORT_UNAVAILABLE');
  });
});

describe('after a stop', () => {
  it('a backup that is still being read says that the node has stopped', async () => {
    const { node } = member();
    await node.start();
    await node.apply({ add: 1 });
    const backup = node.backup();
    await backup.next();
    await node.stop();
    const readRest = async (): Promise<void> => {
      for await (const _ of backup);
    };
    await expect(readRest()).rejects.toMatchObject({ code: 'RAFT_STOPPED' });
  });

  it('a missing quorum is not blamed on a missing cluster alone', async () => {
    const { node } = member();
    await node.start();
    await node.stop();
    expect(() => new LeadershipChecker(node).requireQuorum()).toThrow('is not running');
  });
});
