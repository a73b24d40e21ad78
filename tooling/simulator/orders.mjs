import { defineStateMachine } from '@raft/state-machine';

/**
 * @typedef {{ id: number, slot: string, stage: number, at: number }} Waiting An order whose timer is pending.
 * @typedef {{ id: number, slot: string, delayMs: number, flaw?: 'throws' | 'condition' | 'step' | 'timer' | undefined }} Order
 */

export const queue = 'orders';
export const eventPrefix = 'events/';
/** The stage that an order's last timer reports. */
export const lastStage = 2;

/** Each stage of an order has one job and one event. @param {Pick<import('@raft/state-machine').CommandTransaction, 'add'>} tx @param {string} value */
function announce(tx, value) {
  tx.add({ type: 'push', queue, value });
  tx.add({ type: 'append', prefix: eventPrefix, value });
  tx.add({ type: 'increment', key: 'announced' });
}

/** A definition whose state says which timers are pending, and how many jobs and events it has made. */
export const orders = defineStateMachine({
  initial: { announced: 0, waiting: /** @type {Map<string, Waiting>} */ (new Map()) },
  commands: {
    /** Replaces the order in its slot, and so that order's timer. */
    place(state, /** @type {Order} */ { id, slot, delayMs, flaw }, { clusterTime }, tx) {
      const order = { id, slot, stage: 0, at: clusterTime + delayMs };
      state.waiting.delete(slot);
      state.waiting.set(slot, order);
      state.announced++;
      announce(tx, `${id}/0`);
      tx.after(delayMs, 'ripen', { ...order }, { key: slot });
      if (flaw === 'timer') tx.after(delayMs, 'spoil', id);
      if (flaw === 'condition') tx.require({ key: 'absent', exists: true });
      if (flaw === 'step') tx.add({ type: 'set', key: 'leased', value: id, lease: '7' });
      if (flaw === 'throws') throw new Error('out of stock');
    },
    withdraw({ waiting }, /** @type {string} */ slot, _entry, tx) {
      waiting.delete(slot);
      tx.cancel(slot);
    },
    /** It trusts its payload, so that a timer which runs twice, or after its end, shows. */
    ripen(state, /** @type {Waiting} */ { id, slot, stage }, { clusterTime }, tx) {
      state.announced++;
      announce(tx, `${id}/${stage + 1}`);
      state.waiting.delete(slot);
      if (stage + 1 === lastStage) return;
      const delayMs = 1 + (id % 7) * 100;
      const order = { id, slot, stage: stage + 1, at: clusterTime + delayMs };
      state.waiting.set(slot, order);
      tx.after(delayMs, 'ripen', { ...order }, { key: slot });
    },
    spoil(state, /** @type {number} */ id, _entry, tx) {
      state.announced++;
      announce(tx, `${id}/spoilt`);
      tx.after(0, 'spoil', id);
      throw new Error('spoilt');
    },
  },
  queries: { state: (state) => state },
});
