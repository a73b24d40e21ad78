// The services' definition. Nothing in it ignores a repeat, so a command, step or timer that runs twice shows.
import { defineStateMachine } from '@raft/state-machine';

export const eventPrefix = 'orders/';
export const shipments = 'shipments';

/** An order has an event at once, and a job when its timer has run. */
export const shop = defineStateMachine({
  module: import.meta.url,
  initial: { placed: /** @type {string[]} */ ([]), shipped: /** @type {string[]} */ ([]) },
  commands: {
    place({ placed }, /** @type {{ id: string, delayMs: number }} */ { id, delayMs }, _entry, tx) {
      placed.push(id);
      tx.add({ type: 'append', prefix: eventPrefix, value: id });
      tx.after(delayMs, 'ship', id);
    },
    ship({ shipped }, /** @type {string} */ id, _entry, tx) {
      shipped.push(id);
      tx.add({ type: 'push', queue: shipments, value: id });
    },
  },
  queries: { state: (state) => state },
});
