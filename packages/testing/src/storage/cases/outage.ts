import assert from 'node:assert/strict';
import { settlesWithin } from '@raft/base/internal';
import { RaftError } from '@raft/core';
import { during, type Outage } from '../../kit/outage.js';
import { assertSameBytes, bytes, type CaseBody, contents, rejection, whileOpen } from '../fixture.js';

/** A sound store may wait for its lock as long as the other holds it. */
const lockWaitMs = 3_000;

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

  test('a store that has lost its lock does not write beside the new holder', async (context) => {
    const { store, place, another, patienceMs } = context;
    await during(
      () => outageAt(place),
      async () => {},
    );
    const second = another();
    try {
      const [opened] = await Promise.allSettled([second.open()]);
      // The first store has kept its lock, or has taken it again.
      if (opened.status === 'rejected') return;
      let isAcknowledged = false;
      const write = async (): Promise<void> => {
        // Some clients reconnect only after a call has failed, and a failed write would stop all further ones.
        await Promise.allSettled([store.get(bytes('a'))]);
        await store.set(bytes('a'), bytes('1'), { sync: true });
        isAcknowledged = true;
      };
      await settlesWithin(Math.min(patienceMs / 8, lockWaitMs), write());
      const isWritten = isAcknowledged || (await contents(second)).length > 0;
      assert.ok(!isWritten, 'two stores write to one place: after a reconnect, take the lock again or stop writing');
    } finally {
      await second.close();
    }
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
