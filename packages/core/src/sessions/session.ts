import type { ResultLoss } from '@raft/base/internal';

/** The cached response to a command, kept until the client acknowledges it. */
export interface Outcome {
  /** The entry that applied the command. */
  readonly index: number;
  readonly term: number;
  /** The session owner that sent the command; see `SessionRequest`. */
  readonly holder: number;
  /** CRC-32 of the command, to tell a retry from another command with the same sequence number. */
  readonly fingerprint: number;
  /**
   * - `value`: the state machine's result, encoded by the result codec.
   * - `nothing`: the result was `undefined`.
   * - `rejected`: the command was rejected; `data` is the error as JSON, or empty if that was dropped.
   * - `unwritable`: the result codec cannot encode the result.
   * - `lost`: the command was applied, but its result is unknown. A persistent state machine applied it just before a
   * crash, or the result was dropped to save memory.
   */
  readonly kind: 'value' | 'nothing' | 'rejected' | 'unwritable' | 'lost';
  /** Bytes as Latin-1 text: compact, and no slice of a larger buffer that it would keep alive. */
  readonly data: string;
  /** The part of the result that `data` lacks or has changed. The caller then gets an error, and so does a retry. */
  readonly loss?: ResultLoss;
}

/**
 * A cached result of more bytes than this is stored in a buffer outside the JavaScript heap, since all cached results
 * together can take 64 MiB.
 */
const maxHeapLength = 16 * 1024;

/** The lengths of the results that are outside the heap. Reading `data` would copy one back. */
const lengths = new WeakMap<Outcome, number>();

export const lengthOf = (outcome: Outcome): number => lengths.get(outcome) ?? outcome.data.length;

function offHeap({ index, term, holder, fingerprint, kind, loss }: Outcome, bytes: Buffer): Outcome {
  const outcome = {
    index,
    term,
    holder,
    fingerprint,
    kind,
    get data() {
      return bytes.toString('latin1');
    },
    ...(loss && { loss }),
  };
  lengths.set(outcome, bytes.length);
  return outcome;
}

/** Approximate memory of a session and of a cached response, without their strings. */
const sessionBytes = 300;
export const outcomeBytes = 150;

/** How many sequence numbers a new owner skips: more than a client has in flight at a time. */
const skippedNumbers = 2 ** 20;

/** The replicated state of one client session: its owner, and the responses that it has not acknowledged. */
export class Session {
  /** The cached responses, by the sequence number of their command. */
  readonly outcomes = new Map<number, Outcome>();
  /** The client has received all responses up to this sequence number, so they are not kept. */
  acknowledged = 0;
  /** The highest sequence number used. */
  highest = 0;
  /** The highest sequence number used before the session expired and was reopened. Those responses are gone. */
  expiredUpTo = 0;
  /** The last of the sequence numbers skipped when the owner changed. The previous owner may still use them. */
  skippedUpTo = 0;
  /** Approximate memory. Computed from the log alone, so that it is the same on every node. */
  bytes: number;
  /** Memory of the cached results, counted separately because application versions may return different ones. */
  responseBytes = 0;
  /** Links of the LRU list. */
  older: Session | null = null;
  newer: Session | null = null;

  constructor(
    readonly id: string,
    public holder: number,
    /** The cluster time at which the session expires. */
    public expiresAt: number,
  ) {
    this.bytes = sessionBytes + id.length;
  }

  /** Changes the owner. The previous owner's last commands may still arrive, so their sequence numbers are skipped. */
  takenOverBy(holder: number): void {
    if (holder !== this.holder) this.skip();
    this.holder = holder;
  }

  skip(): void {
    this.highest += skippedNumbers;
    this.skippedUpTo = this.highest;
  }

  hasSkipped(sequence: number): boolean {
    return sequence > this.skippedUpTo - skippedNumbers && sequence <= this.skippedUpTo;
  }

  keep(sequence: number, outcome: Outcome): void {
    // Only results move off the heap. The error text of a rejection may have characters that Latin-1 cannot store.
    const isLong = outcome.kind === 'value' && outcome.data.length > maxHeapLength;
    this.outcomes.set(sequence, isLong ? offHeap(outcome, Buffer.from(outcome.data, 'latin1')) : outcome);
    this.highest = Math.max(this.highest, sequence);
    this.bytes += outcomeBytes;
    this.responseBytes += outcome.data.length;
  }

  /** Drops the responses that the client has acknowledged. */
  acknowledge(upTo: number): void {
    const from = this.acknowledged + 1;
    if (upTo < from) return;
    this.acknowledged = upTo;
    // Loop over the acknowledged range or over the cached responses, whichever is smaller. The range can be huge,
    // because sequence numbers may have gaps.
    if (upTo - from < this.outcomes.size) for (let sequence = from; sequence <= upTo; sequence++) this.forget(sequence);
    else for (const sequence of this.outcomes.keys()) if (sequence <= upTo) this.forget(sequence);
  }

  /** Drops the cached results, but remembers that the commands were applied. */
  dropResults(): void {
    for (const [sequence, outcome] of this.outcomes) {
      const { index, term, holder, fingerprint } = outcome;
      const kind = outcome.kind === 'rejected' ? 'rejected' : 'lost';
      if (lengthOf(outcome) > 0) this.outcomes.set(sequence, { index, term, holder, fingerprint, kind, data: '' });
    }
    this.responseBytes = 0;
  }

  private forget(sequence: number): void {
    // The client's acknowledgement does not cover the previous owner's commands.
    if (this.hasSkipped(sequence)) return;
    const outcome = this.outcomes.get(sequence);
    if (outcome === undefined) return;
    this.outcomes.delete(sequence);
    this.bytes -= outcomeBytes;
    this.responseBytes -= lengthOf(outcome);
  }
}
