import type { StateMachine } from '../../../src/index.js';
import { after } from '../support/clock.js';
import type { Add } from '../support/counter.js';

/** A slow state machine, whose query shows whether a change is in progress. */
export class Stepwise implements StateMachine<Add, number, 'total', number> {
  changes = 0;
  private isWhole = true;

  apply(): Promise<number> {
    return this.change();
  }

  query(): number {
    return Number(this.isWhole);
  }

  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('x');
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const _ of snapshot);
    await this.change();
  }

  private async change(): Promise<number> {
    this.isWhole = false;
    this.changes++;
    await after(50);
    this.isWhole = true;
    return 0;
  }
}
