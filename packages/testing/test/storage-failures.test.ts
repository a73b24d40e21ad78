import { memoryStorage } from '@raft/core';
import { storageConformance } from '@raft/testing/storage';
import { expect, it } from 'vitest';

/** Its `deleteRange` stops after 1,000 keys. */
function lazyStorage() {
  const store = memoryStorage();
  const batch = store.batch.bind(store);
  store.batch = async (ops, options) => {
    if (ops[0]?.type !== 'deleteRange') return batch(ops, options);
    const pairs = await store.getRange(ops[0].start, ops[0].end, { limit: 1_000 });
    return batch(pairs.map(({ key }) => ({ type: 'delete', key })));
  };
  return store;
}

it('the kit fails with a short report if a store leaves most of 100,000 keys', async () => {
  const cases = new Map();
  const subject = { name: 'lazy', setup: lazyStorage, storage: (store) => store, teardown() {} };
  storageConformance(subject, { describe: (_, group) => group(), it: (name, run) => cases.set(name, run) });
  const error = await cases
    .get('deleteRange removes 100,000 keys')()
    .catch((thrown) => thrown);
  expect(error.message).toContain('and 98902 more');
  expect(error.message.length).toBeLessThan(10_000);
});
