import assert from 'node:assert/strict';
import { RaftError } from '@raft/core';
import { during, type Outage } from '../../kit/outage.js';
import { settlesWithin } from '../../kit/waiting.js';
import { assertSameBytes, bytes, type CaseBody, contents, rejection, whileOpen } from '../fixture.js';

/** The calls may also wait until the server is back. */
async function callDuring<T>(outage: Outage, limitMs: number, calls: () => Promise<T>): Promise<T> {
  const { results } = await during(outage, async () => {
    const results = calls();
    await settlesWithin(limitMs, results);
    return { results };
  });
  return results;
}

/** A store whose server is unavailable may fail or wait, but never gives a wrong result. */
export function outageCases<Place>(
  test: (name: string, run: CaseBody<Place>) => void,
  outageAt: (place: Place) => ReturnType<Outage>,
): void {
  test('a failed read rejects, and never passes for a missing record', async ({ store, place, patienceMs }) => {
    await store.set(bytes('a'), bytes('1'), { sync: true });
    const read = () => Promise.allSettled([store.get(bytes('a')), contents(store)]);
    const [one, all] = await callDuring(() => outageAt(place), patienceMs / 8, read);
    if (one.status === 'fulfilled') assertSameBytes(one.value, bytes('1'), 'get');
    if (all.status === 'fulfilled') assert.deepEqual(all.value, ['a=1']);
  });

  test('a failed write rejects, and either wrote nothing or stops all writes', async (context) => {
    const { store, place, another, patienceMs } = context;
    const write = () => Promise.allSettled([store.set(bytes('a'), bytes('1'), { sync: true })]);
    const [result] = await callDuring(() => outageAt(place), patienceMs / 8, write);
    if (result.status === 'rejected' && RaftError.from(result.reason).code !== 'RAFT_STORAGE_UNAVAILABLE') {
      await rejection(store.set(bytes('b'), bytes('2')), 'RAFT_STORAGE_FAILED');
      return;
    }
    await store.close();
    const found = await whileOpen(another(), contents);
    if (result.status === 'fulfilled') assert.deepEqual(found, ['a=1'], 'the write was acknowledged, but is not there');
    else assert.deepEqual(found, [], 'the write was rejected with RAFT_STORAGE_UNAVAILABLE, but is there');
  });
}
