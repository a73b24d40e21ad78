/** How far behind the newest sequence number a command with an unknown outcome can still be retried. */
const maxUncertain = 1_000;

/** Assigns one client's sequence numbers, and tracks up to which the responses are no longer needed. */
export class Window {
  /** The unacknowledged commands by sequence number: true while pending, false after an indeterminate error. */
  private readonly open = new Map<number, boolean>();

  constructor(private next: number) {}

  /** The sequence number of a new command. */
  take(): number {
    this.open.set(this.next, true);
    return this.next++;
  }

  /** The call has ended; `answered` is false if the client may retry it. */
  ended(sequence: number, answered: boolean): void {
    if (answered) this.open.delete(sequence);
    else this.open.set(sequence, false);
  }

  /** No command up to this sequence number will be retried. */
  get acknowledged(): number {
    for (const [sequence, isPending] of this.open) {
      if (isPending || sequence >= this.next - maxUncertain) return sequence - 1;
      this.open.delete(sequence);
    }
    return this.next - 1;
  }
}
