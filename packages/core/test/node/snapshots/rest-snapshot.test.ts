import { describe, expect, it } from 'vitest';
import { block } from '../../../../../tooling/vitest/virtual-clock.ts';
import { after, clock } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

const timing = { heartbeatIntervalMs: 150, electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000 };

/** It has no digest and returns nothing, so only a snapshot protects it. */
function shop(fee, methods) {
  function apply({ command }) {
    this.total += command.add - fee;
  }
  return Object.assign(new Counter(), { apply }, methods);
}

async function running(methods, options) {
  const cluster = await TestCluster.start(['a'], { ...timing, stateMachine: shop(10, methods), ...options });
  const snapshots = [];
  cluster.node('a').on('snapshot.completed', (snapshot) => snapshots.push(snapshot));
  const pay = () => cluster.node('a').apply({ add: 100 });
  /** Sends a command every 1.5 s, which leaves time for a snapshot after each. */
  const payFor = async (ms) => {
    for (const end = clock.now() + ms; clock.now() < end; await after(1_500)) await pay();
  };
  return Object.assign(cluster, { snapshots, pay, payFor });
}

it('changed code starts with the acknowledged state after a crash, once commands have rested', async () => {
  await using cluster = await running();
  for (let round = 0; round < 3; round++) {
    for (let i = 0; i < 10; i++) await cluster.pay();
    await after(1_500);
  }
  await cluster.node('a').stop({ graceful: false });
  const next = await cluster.start('a', { stateMachine: shop(25) });
  expect((await next.read('total')).value).toBe(2_700);
});

it('snapshot() covers the acknowledged commands, although an earlier snapshot is still being written', async () => {
  async function* snapshot() {
    yield Buffer.from(String(this.total));
    await after(1_000);
  }
  await using cluster = await running({ snapshot, concurrentSnapshot: true });
  await cluster.pay();
  await after(1_500);
  const { index } = await cluster.pay();
  expect(cluster.snapshots).toEqual([]);
  expect((await cluster.node('a').snapshot()).index).toBe(index);
});

describe('no snapshot is taken', () => {
  it('while commands arrive, or again while none does', async () => {
    await using cluster = await running();
    for (let i = 0; i < 30; i++) await cluster.pay().then(() => after(500));
    expect(cluster.snapshots).toEqual([]);
    await after(5_000);
    await cluster.node('a').barrier();
    await after(5_000);
    expect(cluster.snapshots).toHaveLength(1);
  });

  it.each([
    ['without automatic snapshots', {}, { snapshotThreshold: 0 }],
    ['for a state machine that replays nothing', { lastApplied: () => 0 }, {}],
  ])('%s', async (_, methods, options) => {
    await using cluster = await running(methods, options);
    await cluster.payFor(10_000);
    expect(cluster.snapshots).toEqual([]);
  });
});

describe('the snapshots of resting commands', () => {
  const taking = (wait, bytes = 1) => ({
    async *snapshot() {
      await wait();
      yield Buffer.alloc(bytes);
    },
  });

  it('take at most a hundredth of the time', async () => {
    await using cluster = await running(taking(() => after(200)));
    await cluster.payFor(300_000);
    expect(cluster.snapshots.length).toBeGreaterThan(5);
    expect(cluster.snapshots.length * 200).toBeLessThanOrEqual(3_000);
  });

  it('write at most 100 kB a second after the first', async () => {
    await using cluster = await running(taking(() => {}, 2_000_000));
    await cluster.payFor(90_000);
    expect(cluster.snapshots).toHaveLength(5);
  });

  it.each([
    ['blocks the event loop for most of an election timeout', () => block(800)],
    ['fails', () => Promise.reject(new Error('a bug'))],
  ])('are not repeated soon if one %s', async (_, wait) => {
    let attempts = 0;
    await using cluster = await running(taking(() => ++attempts && wait()));
    await cluster.payFor(200_000);
    expect(attempts).toBe(1);
  });

  it.each([0, 86_400_000])('that block the event loop are as rare as a snapshotIntervalMs of %i asks', async (ms) => {
    await using cluster = await running(
      taking(() => block(800)),
      { snapshotIntervalMs: ms },
    );
    for (let i = 0; i < 3; i++) await cluster.pay().then(() => after(16 * 60_000));
    expect(cluster.snapshots).toHaveLength(1);
  });
});
