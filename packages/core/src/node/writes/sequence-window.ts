/** A command with an unknown outcome can still be retried until this many further commands were issued. */
const maxUncertain = 1_000;

/** Assigns one client's sequence numbers, and tracks up to which the responses are no longer needed. */
export class SequenceWindow {
  /**
   * The unacknowledged commands by sequence number. Each value is the sequence number up to which the session may
   * advance before that command's response is given up; Infinity while the command is pending.
   */
  private readonly open = new Map<number, number>();

  constructor(private next: number) {}

  /** The sequence number of a new command. */
  take(): number {
    this.open.set(this.next, Number.POSITIVE_INFINITY);
    return this.next++;
  }

  /** The call has ended; `answered` is false if the client may retry it. */
  ended(sequence: number, answered: boolean): void {
    if (answered) this.open.delete(sequence);
    else this.open.set(sequence, this.next + maxUncertain);
  }

  /** No command up to this sequence number will be retried. */
  get acknowledged(): number {
    for (const [sequence, neededUntil] of this.open) {
      if (this.next <= neededUntil) return sequence - 1;
      this.open.delete(sequence);
    }
    return this.next - 1;
  }
}
