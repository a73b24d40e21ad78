/** Assumed for a connection that has not shown a higher rate: 16 KiB per second. */
const leastBytesPerMs = 16;

/**
 * Estimates how long the bytes ahead of a ping take to reach the peer. Most of them wait in the kernel, where their progress
 * cannot be seen; without this estimate a slow connection looks like a dead one.
 */
export class Backlog {
  private bytesPerMs = leastBytesPerMs;
  /** The last ping answered and the last ping sent: the time, and the bytes sent before it. */
  private answered: { readonly at: number; readonly bytes: number };
  private asked: { readonly at: number; readonly bytes: number };

  constructor(now: number, writtenBytes: number) {
    this.answered = { at: now, bytes: writtenBytes };
    this.asked = this.answered;
  }

  /** Expected delay of the last ping, at half the rate measured by the previous one. */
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
