import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { clock, until } from '../../../tooling/vitest/virtual-clock.ts';
import { KvStateMachine } from '../src/index.ts';

/** A lone member on which each command takes 100 ms. */
async function slowMember() {
  let spentMs = 0;
  const slowClock = {
    now: () => clock.now() + spentMs,
    wallNow: () => clock.wallNow() + spentMs,
    defer: clock.defer.bind(clock),
    setTimer: clock.setTimer.bind(clock),
  };
  const cluster = new KvCluster(['a'], { clock: slowClock, loopStallTimeoutMs: 60_000, diskStallTimeoutMs: 60_000 });
  const explanations = [];
  class SlowMap extends KvStateMachine {
    apply(entry) {
      spentMs += 100;
      explanations.push(cluster.nodes.get('a').why());
      return super.apply(entry);
    }
  }
  await cluster.start('a', new SlowMap());
  async function replayAfter(writes: number) {
    for (let i = 0; i < writes; i++) await cluster.nodes.get('a').apply({ type: 'set', key: `${i}`, value: i });
    await cluster.crash('a');
    explanations.length = 0;
    await cluster.start('a', new SlowMap());
    await until(() => cluster.machines.get('a').size === writes);
    await cluster.crash('a');
    return explanations;
  }
  return { replayAfter };
}

it('a restart replays only about two seconds of work, even if that is only a few slow entries', async () => {
  const { replayAfter } = await slowMember();
  expect((await replayAfter(115)).length).toBeLessThan(25);
});

it('a member reports the progress of its log replay', async () => {
  const { replayAfter } = await slowMember();
  expect((await replayAfter(10))[5]).toMatch(/replaying its log: \d+ of \d+ entries/);
});
