/** For how many further commands one with an unknown outcome can still be retried. */
const maxUncertain = 1_000;

/** Assigns one client's sequence numbers, and tracks up to which the responses are no longer needed. */
export class Window {
  /** The unacknowledged commands by sequence number, each with the last number at which its response is needed. */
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
