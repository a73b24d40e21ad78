/** The two ways to keep records in a member of `joinCluster`. */
import { recordsIn } from './record.mjs';

/**
 * @typedef {object} RecordStore
 * @property {(record: import('./record.mjs').StoredRecord) => Promise<unknown>} put
 * @property {(range: import('./record.mjs').Range) => Promise<unknown>} fill
 * @property {() => Promise<number>} size
 *
 * @typedef {typeof import('./definition.mjs').registry} Definition
 * @typedef {Pick<import('@raft/node').WithMachines<{ registry: Definition }>['machines']['registry'], 'apply' | 'read'>} Registry
 */

/** A fill waits for snapshots. */
const patient = { timeoutMs: 120_000 };

/** @param {string} root the checkout whose build makes it @returns {Promise<Definition>} */
export const definitionOf = async (root) =>
  (await import(new URL(`definition.mjs?${new URLSearchParams({ root })}`, import.meta.url).href)).registry;

/** @param {import('@raft/kv').KvClient} kv @returns {RecordStore} */
export const inMap = (kv) => ({
  put: (record) => kv.set(record.id, record),
  fill: (range) =>
    kv.txn(
      { then: recordsIn(range).map((value) => ({ type: /** @type {const} */ ('set'), key: value.id, value })) },
      patient,
    ),
  size: () => kv.count({ prefix: 'record/' }, patient),
});

/** @param {Registry} registry @returns {RecordStore} */
export const inDefinition = (registry) => ({
  put: (record) => registry.apply('put', record),
  fill: (range) => registry.apply('fill', range, patient),
  size: async () => (await registry.read('size', undefined, patient)).value,
});

const recordsPerWrite = 1_000;
const writesAtOnce = 4;

/** @param {RecordStore} store @param {number} count @param {number} bytes */
export async function fillStore(store, count, bytes) {
  let next = 0;
  const write = async () => {
    while (next < count) {
      const from = next;
      next = Math.min(count, from + recordsPerWrite);
      await store.fill({ from, to: next, bytes });
    }
  };
  await Promise.all(Array.from({ length: writesAtOnce }, write));
  const size = await store.size();
  if (size !== count) throw new Error(`the state has ${size} records instead of ${count}`);
}
