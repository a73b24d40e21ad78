/** Assumed for a connection that has not shown a higher rate: 16 KiB per second. */
const leastBytesPerMs = 16;

/**
 * Estimates how long the bytes ahead of a ping take to reach the peer. Most of them wait in the kernel, where their progress
 * cannot be seen; without this estimate a slow connection looks like a dead one.
 */
export class Backlog {
  private bytesPerMs = leastBytesPerMs;
  /** The latest ping that was answered, and the latest that was sent: when, and after how many bytes. */
  private answered: { readonly at: number; readonly bytes: number };
  private asked: { readonly at: number; readonly bytes: number };

  constructor(now: number, writtenBytes: number) {
    this.answered = { at: now, bytes: writtenBytes };
    this.asked = this.answered;
  }

  /** For the latest ping, at half the rate that the one before it measured. */
  get delayMs(): number {
    return (this.asked.bytes - this.answered.bytes) / this.bytesPerMs;
  }

  onPing(now: number, writtenBytes: number): void {
    this.asked = { at: now, bytes: writtenBytes };
  }

  onPong(now: number): void {
    const rate = (this.asked.bytes - this.answered.bytes) / Math.max(1, now - this.answered.at);
    this.bytesPerMs = Math.max(leastBytesPerMs, rate / 2);
    this.answered = this.asked;
  }
}
