import { setImmediate as turn } from 'node:timers/promises';
import { RaftError } from '@raft/core';
import { KvClient } from '@raft/kv';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { drawBelow, seededRandom } from '../../../../tooling/vitest/random.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { semaphore } from '../../src/index.ts';

/** A client whose results and batches of events pass through `seen`. */
function tapped(node, seen) {
  const apply = (...args) => node.apply(...args).then(seen);
  const read = (...args) => node.read(...args).then(seen);
  const watch = (...args) => {
    const batches = node.watch(...args);
    const next = batches.next.bind(batches);
    return Object.assign(batches, { next: () => next().then(seen) });
  };
  return new KvClient({ apply, read, watch }, { clock });
}

/** The average bytes that all contenders receive while a random holder leaves, and a new waiter joins. */
export async function bytesOfHandover(permits, waiters, handovers = 10) {
  await using cluster = await KvCluster.start(['a']);
  let bytes = 0;
  const kv = tapped(cluster.connection(), (result) => {
    bytes += JSON.stringify(result).length;
    return result;
  });
  const held = [];
  const enter = () => void semaphore(kv, 'pool', { permits, ttlMs: 3_600_000 }).then((one) => held.push(one), String);
  for (let i = 0; i < permits + waiters; i++) {
    enter();
    if (i % 100 === 0) await after(10);
  }
  await after(500);
  const before = bytes;
  for (let i = 0; i < handovers; i++) {
    await held.splice(Math.floor((((i * 7) % 10) + 0.5) * (permits / 10)), 1)[0].release();
    enter();
    await until(() => held.length === permits);
    await after(100);
  }
  return (bytes - before) / handovers;
}

/**
 * Contenders come, give up and go, while watches lose events to compactions and members crash. Returns what went wrong:
 * one holder too many, or a waiter that sleeps although its turn has come.
 */
export async function problemsOfSeed(seed, steps) {
  await using cluster = await KvCluster.start();
  const random = seededRandom(seed);
  const pick = (items) => items[drawBelow(random, items.length)];
  const permits = pick([17, 18, 25]);
  const holders = new Set();
  const waiters = new Set();
  const problems = [];
  const prefix = '_coordination/semaphore/pool/';
  const compacting = (result) => {
    if ('done' in result && random() < 0.02) throw new RaftError('RAFT_COMPACTED', 'the history is gone');
    return result;
  };
  const enter = async () => {
    const id = pick(cluster.ids);
    const node = Object.fromEntries(
      ['apply', 'read', 'watch'].map((name) => [name, (...args) => cluster.connection(id)[name](...args)]),
    );
    const waiter = new AbortController();
    waiters.add(waiter);
    const options = { permits, ttlMs: 4_000, signal: waiter.signal };
    const held = await semaphore(tapped(node, compacting), 'pool', options).catch(() => {});
    waiters.delete(waiter);
    if (held === undefined) return;
    holders.add(held);
    if ([...holders].filter((one) => one.isHeld()).length > permits) problems.push('one holder too many');
  };
  const release = (held) => {
    holders.delete(held);
    void held?.release();
  };
  const actions = {
    enter: () => void enter(),
    release: () => release(pick([...holders])),
    abort: () => pick([...waiters])?.abort(),
  };
  for (let step = 1; step <= steps; step++) {
    const action = waiters.size < 2.5 * permits && random() < 0.5 ? 'enter' : pick(['release', 'release', 'abort']);
    for (let i = pick([1, 1, 3, 12]); i > 0; i--) actions[action]();
    await (random() < 0.5 ? turn() : after(pick([1, 30])));
    if (step % 20 !== 0) continue;
    if (random() < 0.5) {
      const id = pick(cluster.ids);
      await cluster.crash(id);
      await after(pick([0, 500, 5_000]));
      await cluster.start(id);
    }
    // By then, the keys of lost contenders have expired.
    await after(10_000);
    for (const held of holders) if (!held.isHeld()) release(held);
    await after(1_000);
    const due = Math.min(permits, await cluster.kv().count({ prefix }));
    if (holders.size !== due) problems.push(`${holders.size} hold after step ${step}, not ${due}`);
  }
  for (const waiter of waiters) waiter.abort();
  return problems;
}
