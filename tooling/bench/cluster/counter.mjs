import { text } from 'node:stream/consumers';

/** @typedef {import('@raft/core').StateMachine<Uint8Array, number, null, number>} CounterMachine */
/** @typedef {import('@raft/core').RaftNode<Uint8Array, number, null, number>} CounterNode */

/**
 * A state machine that only counts, so that its own cost is negligible.
 * @implements {CounterMachine}
 */
export class Counter {
  count = 0;

  apply() {
    this.count += 1;
    return this.count;
  }

  query() {
    return this.count;
  }

  /** @returns {AsyncIterable<Uint8Array>} */
  async *snapshot() {
    yield Buffer.from(String(this.count));
  }

  /** @param {AsyncIterable<Uint8Array>} snapshot */
  async restore(snapshot) {
    this.count = Number(await text(snapshot));
  }
}
