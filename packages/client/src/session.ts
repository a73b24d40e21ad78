import { randomBytes } from 'node:crypto';

/** How far behind the newest sequence number the caller can still retry a command whose outcome is unknown. */
const retriableNumbers = 1_000;

/** Numbers the commands of a client. The cluster opens the session with the first of them. */
export class Session {
  /** Short, because every command in the log carries it. */
  readonly id = randomBytes(12).toString('base64url');
  isExpired = false;
  private next = 1;
  /** The commands whose results the cluster must keep, in order: true while pending, false if the outcome is unknown. */
  private readonly needed = new Map<number, boolean>();

  take(): number {
    this.needed.set(this.next, true);
    return this.next++;
  }

  settle(sequence: number, isKnown: boolean): void {
    if (isKnown) this.needed.delete(sequence);
    else this.needed.set(sequence, false);
  }

  /** No command up to this number will be sent again. */
  get acknowledged(): number {
    const oldest = this.next - retriableNumbers;
    for (const [sequence, isPending] of this.needed) {
      if (isPending || sequence >= oldest) return sequence - 1;
      this.needed.delete(sequence);
    }
    return this.next - 1;
  }
}
