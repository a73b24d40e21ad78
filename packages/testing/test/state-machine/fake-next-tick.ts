// A program: runs the kit while `nextTick` does nothing, as under Jest's fake timers, and prints the tests that failed.
import { writeSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { failures } from './failures.js';
import { Tally } from './tally.js';

class Late extends Tally {
  async *snapshot() {
    // The kit's delay begins one iteration of the event loop later without `nextTick`.
    await turn().then(() => turn());
    yield* super.snapshot();
  }
}

process.nextTick = () => {};
writeSync(1, JSON.stringify({ right: await failures(() => new Tally()), late: await failures(() => new Late()) }));
