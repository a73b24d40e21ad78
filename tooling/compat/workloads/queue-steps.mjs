import { longMs } from './recipes.mjs';

/** @typedef {import('@raft/kv').KvClient} KvClient */

/** Sends the steps of one queue as workers do, but without their timing. @param {KvClient} kv @param {string} queue */
export function stepsOf(kv, queue) {
  /** @param {object} step */
  const send = (step) => kv.commands.queueTxn({ then: [/** @type {never} */ ({ type: 'queue', queue, ...step })] });
  /** Claims jobs, and ends each delivery with the step `end`. @param {number} count @param {object} end */
  async function deliver(count, end, ttlMs = longMs) {
    const { results, index: token } = await send({ action: 'claim', count, ttlMs, worker: 'w', waiter: 'w' });
    const ids = (results[0]?.jobs ?? []).map(({ id }) => id);
    for (const id of ids) await send({ id, token, ...end });
    // A claim that gets too few jobs leaves an idle worker behind, whose lease would end after the recording.
    if (ids.length < count) await send({ action: 'wait', waiter: 'w', count: 0 });
    return ids;
  }
  return { send, deliver, push: (options = {}) => send({ type: 'push', value: 1, ...options }) };
}

/**
 * Pushes and completes jobs, of which three in four have a custom id.
 * @param {KvClient} kv
 * @param {string} queue
 * @param {{ count: number, length: number, isRetained: boolean }} jobs `length` is that of each result
 */
export async function completeJobs(kv, queue, { count, length, isRetained }, idPrefix = 'order') {
  const { send, deliver, push } = stepsOf(kv, queue);
  if (isRetained) await send({ action: 'retain', completed: { maxCount: 1_000 } });
  for (let i = 0; i < count; i++) {
    await push(i % 4 === 3 ? {} : { id: `${idPrefix}-${i}` });
    await deliver(1, { action: 'ack', keepMs: longMs, value: 'r'.repeat(length) });
  }
}

/** @param {KvClient} kv */
export async function fill(kv) {
  try {
    for (let i = 0; ; i++) await kv.set(`filler/${i}`, 'x'.repeat(2_000));
  } catch (error) {
    if (Object(error).code !== 'RAFT_QUOTA_EXCEEDED') throw error;
  }
}

/** @param {KvClient} kv */
export async function makeRoom(kv) {
  await kv.deleteRange({ prefix: 'filler/' });
  await kv.setLimits({ quotaBytes: null });
}
