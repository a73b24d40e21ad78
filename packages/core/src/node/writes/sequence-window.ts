/** How far behind the newest number a command may be whose outcome its client was never told. */
const maxUncertain = 1_000;

/** Numbers the commands of one client, and knows up to where their answers are no longer needed. */
export class Window {
  /** The commands that still matter, by number: true while the call is under way, false when it ended without an answer. */
  private readonly open = new Map<number, boolean>();

  constructor(private next: number) {}

  /** The number of a new command. */
  take(): number {
    this.open.set(this.next, true);
    return this.next++;
  }

  /** The call has ended; `answered` is false when the client may want to ask again. */
  ended(sequence: number, answered: boolean): void {
    if (answered) this.open.delete(sequence);
    else this.open.set(sequence, false);
  }

  /** Nobody will ask for a command up to this number again. */
  get acknowledged(): number {
    for (const [sequence, isUnderWay] of this.open) {
      if (isUnderWay || sequence >= this.next - maxUncertain) return sequence - 1;
      this.open.delete(sequence);
    }
    return this.next - 1;
  }
}
