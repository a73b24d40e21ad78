import type { EntryBlock } from '@raft/base';

/** One unacknowledged append. */
interface Flight {
  readonly lastIndex: number;
  readonly bytes: number;
}

/** The appends that a follower has not acknowledged, bounded in messages and in bytes (thesis 10.2.1). */
export class InflightWindow {
  private flights: Flight[] = [];
  private head = 0;
  private bytesInFlight = 0;

  constructor(
    private readonly maxMessages: number,
    private readonly maxBytes: number,
  ) {}

  get count(): number {
    return this.flights.length - this.head;
  }

  get bytes(): number {
    return this.bytesInFlight;
  }

  /** Whether a message of `bytes` may be sent. One that exceeds the limit is sent alone. */
  admits(bytes: number): boolean {
    if (this.count === 0) return true;
    return this.count < this.maxMessages && this.bytesInFlight + bytes <= this.maxBytes;
  }

  add(lastIndex: number, bytes: number): void {
    this.flights.push({ lastIndex, bytes });
    this.bytesInFlight += bytes;
  }

  /** Everything up to `index` has arrived. */
  acknowledge(index: number): void {
    while (this.head < this.flights.length && this.flights[this.head]!.lastIndex <= index) {
      this.bytesInFlight -= this.flights[this.head]!.bytes;
      this.head++;
    }
    if (this.head > 32 && this.head * 2 > this.flights.length) {
      this.flights = this.flights.slice(this.head);
      this.head = 0;
    }
  }

  clear(): void {
    this.flights = [];
    this.head = 0;
    this.bytesInFlight = 0;
  }
}

/**
 * How a leader replicates to one follower.
 *
 * - `probe`: the point where the logs match is unknown; one append at a time.
 * - `replicate`: entries up to `next - 1` were sent; appends are pipelined within the window.
 * - `snapshot`: the follower needs compacted entries; a snapshot is being sent, and no appends.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

export class Progress {
  state: ProgressState = 'probe';
  /** The follower's log is durable and matches the leader's up to here. Never decreases. */
  match = 0;
  /** The first entry of the next append. Invariant: `match < next`. */
  next: number;
  /** The follower's boot id; empty before the first contact. */
  life = '';
  /** In `probe`: an append is in flight, and no second one is sent. */
  probing = false;
  /** In `probe`: the next append is empty, and only checks whether the earlier ones have arrived. */
  asks = false;
  /** When the last append was sent, and when one was last acknowledged or the window was empty. */
  sentAt = 0;
  progressAt: number;
  /** When anything of this term was last received from the follower. */
  lastContact: number;
  /** The latest heartbeat round that the follower has responded to. */
  round = 0;
  /** Until when the follower has promised not to vote or campaign. */
  leaseUntil = Number.NEGATIVE_INFINITY;
  /** The start of the latest heartbeat round that the follower has confirmed. */
  confirmedRoundAt = Number.NEGATIVE_INFINITY;
  /** How long the quickest heartbeat response took: the distance, without the time in queues. Null before the first. */
  roundTripMs: number | null = null;
  /** The commit index last sent to the follower in an append. */
  commitSent = 0;
  /** Entries from here on are being read from the disk for this follower; 0 when none are. */
  readingFrom = 0;
  /** Contiguous blocks that were read from disk, and wait to be sent. They stay valid, since a leader's log only grows. */
  fetched: readonly EntryBlock[] = [];
  /** In `snapshot`: the snapshot's index. */
  snapshotIndex = 0;
  /** The snapshot offset that the follower last requested. */
  snapshotOffset = 0;
  /** No snapshot could be made for this follower, so it gets the log from its start. */
  takesWholeLog = false;
  readonly window: InflightWindow;

  constructor(next: number, now: number, window: InflightWindow) {
    this.next = next;
    this.window = window;
    this.lastContact = now;
    this.progressAt = now;
  }

  /** Probes whether the logs match at `next - 1`. */
  becomeProbe(next: number = this.match + 1): void {
    this.state = 'probe';
    this.next = next;
    this.probing = false;
    this.asks = false;
    this.startOver();
  }

  /**
   * Appends were lost or are delayed. They may still arrive, and resending them would congest a slow link. So the
   * leader sends an empty probe; a rejection says where to resume.
   */
  ask(): void {
    if (this.state === 'replicate') this.becomeProbe(this.next);
    this.probing = false;
    this.asks = true;
  }

  becomeReplicate(): void {
    this.state = 'replicate';
    this.next = this.match + 1;
    this.startOver();
  }

  becomeSnapshot(index: number): void {
    this.state = 'snapshot';
    this.snapshotIndex = index;
    this.next = index + 1;
    this.fetched = [];
    this.startOver();
  }

  noteRoundTrip(ms: number): void {
    this.roundTripMs = Math.min(this.roundTripMs ?? ms, ms);
  }

  /** Frees the fetched blocks once all of them were sent. */
  releaseFetched(): void {
    if (this.fetched.length > 0 && this.fetched.at(-1)!.lastIndex < this.next) this.fetched = [];
  }

  /** Discards the appends in flight and pending reads. */
  private startOver(): void {
    this.window.clear();
    this.readingFrom = 0;
    this.releaseFetched();
  }
}
