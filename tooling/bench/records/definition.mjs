/** A definition as the manual teaches it. Its URL names the checkout, because the member's thread imports it too. */
import { loaderOf } from '../../compat/checkout.mjs';
import { recordsIn } from './record.mjs';

/** @typedef {import('./record.mjs').StoredRecord} StoredRecord */
/** @typedef {{ id: string, value: import('@raft/kv').JsonValue }} Revision a record to change, and the value of its job or event */

const { defineStateMachine } = await loaderOf(new URL(import.meta.url).searchParams.get('root') ?? '')(
  'state-machine/index',
);

/** @param {Map<string, StoredRecord>} records @param {string} id */
function revise(records, id) {
  const record = records.get(id);
  if (record === undefined) throw new Error(`there is no record ${id}`);
  record.version++;
}

export const registry = defineStateMachine({
  module: import.meta.url,
  initial: { records: /** @type {Map<string, StoredRecord>} */ (new Map()), pendingTimers: 0 },
  commands: {
    put({ records }, /** @type {StoredRecord} */ record) {
      records.set(record.id, record);
    },
    revise({ records }, /** @type {string} */ id) {
      revise(records, id);
    },
    reviseWithJob({ records }, /** @type {Revision} */ { id, value }, _entry, tx) {
      revise(records, id);
      tx.add({ type: 'push', queue: 'bench', value });
    },
    reviseWithEvent({ records }, /** @type {Revision} */ { id, value }, _entry, tx) {
      revise(records, id);
      tx.add({ type: 'append', prefix: 'events/', value, ttlMs: 86_400_000 });
    },
    reviseWithTimer(state, /** @type {string} */ id, _entry, tx) {
      revise(state.records, id);
      tx.after(10, 'endTimer', id);
      return ++state.pendingTimers;
    },
    endTimer(state, /** @type {string} */ id) {
      revise(state.records, id);
      state.pendingTimers--;
    },
    /** Makes the records itself, which is much quicker than to send them. */
    fill({ records }, /** @type {import('./record.mjs').Range} */ range) {
      for (const record of recordsIn(range)) records.set(record.id, record);
    },
  },
  queries: {
    size: ({ records }) => records.size,
    pendingTimers: ({ pendingTimers }) => pendingTimers,
  },
});
