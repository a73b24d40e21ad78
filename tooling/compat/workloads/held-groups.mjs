import { setTimeout } from 'node:timers/promises';
import { stepsOf } from './queue-steps.mjs';
import { longMs } from './recipes.mjs';

/** @typedef {import('@raft/kv').KvClient} KvClient */

const die = { action: 'fail', isFinal: true };

/** @param {KvClient} kv @param {string} queue @param {boolean} skips */
async function holdGroups(kv, queue, skips) {
  const { send, deliver, push } = stepsOf(kv, queue);
  for (const group of ['retried', 'removed', 'held']) {
    await push({ group, id: group, dedupeKey: group });
    await deliver(1, die);
    await push({ group, dedupeKey: group });
  }
  await send({ action: 'retain', dead: { maxCount: 0, maxAgeMs: longMs } });
  await deliver(3, { action: 'ack', keepMs: longMs });
  await send({ action: 'retry', id: 'retried' });
  await send({ action: 'remove', id: 'removed' });
  if (skips) await kv.set(`_coordination/queue/${queue}/ordering`, { skipDeadLetters: true });
  await deliver(3, die);
}

/** @param {KvClient} kv @param {string} queue @param {object} rule */
async function exceedCount(kv, queue, rule) {
  const { send, deliver, push } = stepsOf(kv, queue);
  await send({ action: 'retain', completed: rule, dead: rule });
  for (let i = 0; i < 12; i++) {
    await push(i % 4 === 3 ? {} : { id: `event-${i}` });
    await deliver(1, i % 3 === 0 ? die : { action: 'ack', keepMs: longMs, value: i % 2 ? 'sent' : undefined });
  }
  // A count applies from the millisecond after a job has ended.
  await setTimeout(20);
  await send({ action: 'remove', id: 'event-2' });
  for (const id of ['event-0', 'event-1', 'event-2']) await push({ id });
  await send({ action: 'removeAll', state: 'dead' });
}

/** @param {KvClient} kv @param {string} queue */
async function loseConflicts(kv, queue) {
  const { deliver, push } = stepsOf(kv, queue);
  for (let i = 0; i < 3; i++) await push();
  for (const action of ['release', 'nack', 'fail']) await deliver(1, { action, delayMs: 0, isContended: true });
  await deliver(2, { action: 'ack', keepMs: longMs });
}

/**
 * What application version 10 of the map changed for queues: a dead letter holds up its group, the count of a retention
 * leaves custom ids, and a job that loses conflicts goes behind the waiting ones.
 * @type {import('./index.mjs').Workload}
 */
export const heldGroups = {
  machine: async (load) => ({ stateMachine: new (await load('kv/index')).KvStateMachine() }),
  crowdedIn: [],
  async write(load, node, round) {
    const kv = new (await load('kv/index')).KvClient(node);
    await holdGroups(kv, `${round}-holds`, false);
    await holdGroups(kv, `${round}-skips`, true);
    await exceedCount(kv, `${round}-count`, { maxCount: 0 });
    await exceedCount(kv, `${round}-count-and-age`, { maxCount: 2, maxAgeMs: longMs });
    await loseConflicts(kv, `${round}-contended`);
    return {};
  },
  queries: () => [{ type: 'range', limit: 10_000 }],
};
