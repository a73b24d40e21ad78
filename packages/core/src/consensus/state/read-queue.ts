import type { Configuration } from '@raft/base';
import { quorumValue } from './quorum.js';

/** The origin of a read index request: this node or a peer. */
export interface Reader {
  /** The requesting peer; null for this node. */
  readonly from: string | null;
  readonly id: number;
}

/**
 * How long reads wait for the round in flight before they start another. Between regions, waiting for its end would
 * cost a second round trip. On a fast network it ends sooner, and more rounds would only cost processor time.
 */
const overlapAfterMs = 8;
/** Enough for round trips of half a second. It ends the extra rounds of a leader that gets no responses. */
const maxRoundsInFlight = 64;

interface ReadBatch {
  readonly round: number;
  readonly startedAt: number;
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

  /** Whether to start a round: reads are waiting, and no recent round for reads is in flight. */
  wantsRound(now: number): boolean {
    return this.waiting.length > 0 && (this.batches.length === 0 || now >= this.overlapDeadline);
  }

  /** When the waiting reads start a round beside those in flight; Infinity if they do not. */
  get overlapDeadline(): number {
    const { waiting, batches } = this;
    const mayOverlap = waiting.length > 0 && batches.length > 0 && batches.length < maxRoundsInFlight;
    return mayOverlap ? batches.at(-1)!.startedAt + overlapAfterMs : Number.POSITIVE_INFINITY;
  }

  get hasRoundInFlight(): boolean {
    return this.batches.length > 0;
  }

  get pending(): boolean {
    return this.waiting.length > 0 || this.batches.length > 0;
  }

  /** Assigns the waiting reads to `round`, which starts now. They get `index` when it is confirmed. */
  begin(round: number, index: number, now: number): void {
    if (this.waiting.length === 0) return;
    this.batches.push({ round, startedAt: now, index, readers: this.waiting });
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
