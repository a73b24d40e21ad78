/** A definition as the manual teaches it. Its URL names the checkout, because the member's thread imports it too. */
import { loaderOf } from '../../compat/checkout.mjs';
import { recordsIn } from './record.mjs';

/** @typedef {import('./record.mjs').StoredRecord} StoredRecord */

const { defineStateMachine } = await loaderOf(new URL(import.meta.url).searchParams.get('root') ?? '')(
  'state-machine/index',
);

export const registry = defineStateMachine({
  module: import.meta.url,
  initial: { records: /** @type {Map<string, StoredRecord>} */ (new Map()) },
  commands: {
    put({ records }, /** @type {StoredRecord} */ record) {
      records.set(record.id, record);
    },
    /** Makes the records itself, which is much quicker than to send them. */
    fill({ records }, /** @type {import('./record.mjs').Range} */ range) {
      for (const record of recordsIn(range)) records.set(record.id, record);
    },
  },
  queries: {
    size: ({ records }) => records.size,
  },
});
