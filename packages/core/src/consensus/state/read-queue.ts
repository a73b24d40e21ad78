import type { Configuration } from '../../contracts/configuration.js';
import { quorumValue } from './quorum.js';

/** The origin of a read index request: this node or a peer. */
export interface Reader {
  /** The requesting peer; null for this node. */
  readonly from: string | null;
  readonly id: number;
}

interface ReadBatch {
  readonly round: number;
  readonly index: number;
  readonly readers: readonly Reader[];
}

/**
 * Read index (thesis 6.4): a read is linearizable at the commit index of the time of its request, once a heartbeat
 * round that *began later* has confirmed the leadership. All waiting reads share one round.
 */
export class ReadQueue {
  private waiting: Reader[] = [];
  private batches: ReadBatch[] = [];

  add(reader: Reader): void {
    this.waiting.push(reader);
  }

  /** Whether to start a round: reads are waiting, and no round for reads is in flight. */
  get wantsRound(): boolean {
    return this.waiting.length > 0 && this.batches.length === 0;
  }

  get pending(): boolean {
    return this.waiting.length > 0 || this.batches.length > 0;
  }

  /** Assigns the waiting reads to `round`, which starts now. They get `index` when it is confirmed. */
  begin(round: number, index: number): void {
    if (this.waiting.length === 0) return;
    this.batches.push({ round, index, readers: this.waiting });
    this.waiting = [];
  }

  /**
   * Removes and returns the batches of reads that a quorum has confirmed, oldest first. `roundOf` gives a voter's
   * latest confirmed round.
   */
  confirmed(configuration: Configuration, roundOf: (id: string) => number): readonly ReadBatch[] {
    if (this.batches.length === 0) return [];
    const round = quorumValue(configuration, roundOf);
    const done = this.batches.filter((batch) => batch.round <= round);
    if (done.length > 0) this.batches = this.batches.filter((batch) => batch.round > round);
    return done;
  }

  /** Removes and returns all pending reads. */
  abandon(): readonly Reader[] {
    const readers = [...this.batches.flatMap((batch) => batch.readers), ...this.waiting];
    this.batches = [];
    this.waiting = [];
    return readers;
  }
}
