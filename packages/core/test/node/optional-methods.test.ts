import { describe, expect, it, vi } from 'vitest';
import { memoryStorage, memoryTransport } from '../../src/index.js';
import { after } from './support/clock.js';
import { addressOf, TestCluster, until } from './support/cluster.js';
import { Counter } from './support/counter.js';

const decisive = ['lastApplied', 'validate', 'versionOf', 'nextWakeTime', 'onVersionChange'];
const others = ['queryInSlices', 'digest', 'persistThrough', 'resultAt', 'tryVersionChange', 'onWake', 'quotaUsage'];
const ofStorage = ['openDamaged', 'acceptLoss', 'diskSpace', 'allocatedBytes', 'compact'];
const ofTransport = [
  'flush',
  'peerLimits',
  'stats',
  'certificate',
  'authorities',
  'certificateProblem',
  'isCertificateRevoked',
];

function withAll(owner: object, names: string[], value: unknown) {
  return Object.assign(owner, Object.fromEntries(names.map((name) => [name, value])));
}

describe.each([false, null, 'off'])('%j in place of an optional method', (value) => {
  it('counts as absent in a state machine, a store, a transport and an observer', async () => {
    const logger = { debug() {}, info() {}, warn() {}, error: vi.fn() };
    await using cluster = new TestCluster(['a', 'b'], { logger });
    for (const id of cluster.ids) cluster.storages.set(id, withAll(memoryStorage(), ofStorage, value));
    for (const version of [1, 2]) {
      for (const id of cluster.ids) {
        const machine = Object.assign(new Counter(), { version });
        const transport = memoryTransport({ network: cluster.network, port: addressOf(id).port });
        await cluster.start(id, {
          stateMachine: withAll(machine, value ? others : [...others, ...decisive], value),
          transport: withAll(transport, ofTransport, value),
          observer: withAll({}, ['happened', 'applied', 'spanBegan'], value),
        });
      }
      const leader = await cluster.leader();
      await leader.apply({ add: 1 });
      await leader.snapshot();
      await after(500);
      expect((await leader.read('total')).value).toBe(version);
      expect(JSON.stringify(await leader.healthCheck())).not.toContain('not a function');
      expect(logger.error.mock.calls).toEqual([]);
      for (const id of cluster.ids) await cluster.node(id).stop();
      // The last member has lost its quorum.
      logger.error.mockClear();
    }
  });

  it('lets a migration run without a trial', async () => {
    await using cluster = await TestCluster.start(['a']);
    await cluster.node('a').apply({ add: 1 });
    await cluster.node('a').stop();
    const onVersionChange = vi.fn();
    const stateMachine = Object.assign(new Counter(), { version: 2, onVersionChange, tryVersionChange: value });
    await cluster.start('a', { stateMachine });
    await until(() => onVersionChange.mock.calls.length > 0);
    expect(onVersionChange).toHaveBeenCalledWith(expect.objectContaining({ previousVersion: 1, version: 2 }));
  });
});

it.each(decisive)('a number or an object as %s is rejected, because the state depends on that method', (name) => {
  for (const value of [0, {}]) {
    const stateMachine = Object.assign(new Counter(), { version: 2, [name]: value });
    const make = () => new TestCluster(['a']).make('a', { stateMachine });
    expect(make).toThrow(`${name} of the state machine must be a function`);
  }
});
