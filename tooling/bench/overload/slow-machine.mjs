import { Counter } from '../cluster/counter.mjs';

const cell = new Int32Array(new SharedArrayBuffer(4));

/** Blocks for 20 ms per command without using the processor, which three members share. */
export default class SlowCounter extends Counter {
  /** @override */
  apply() {
    Atomics.wait(cell, 0, 0, 20);
    return super.apply();
  }
}
