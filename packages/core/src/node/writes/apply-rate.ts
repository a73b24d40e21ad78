/**
 * The minimum time over which throughput is measured. In a shorter time, one pause of the event loop or the disk would
 * distort the estimate.
 */
const leastSampleMs = 1_500;
/** After this time, earlier progress gets half its weight, so that the estimate follows changes in throughput. */
const halfLifeMs = 10_000;

/** Estimates how long queued commands will wait, from the bytes that were applied since the queue was last empty. */
export class ApplyRate {
  /** The start of the sample, and the count of applied bytes then; null while nothing is queued. */
  private start: { readonly at: number; readonly bytes: number } | null = null;
  /** Bytes per millisecond; Infinity while unknown. */
  private rate = Number.POSITIVE_INFINITY;

  /**
   * Updates the throughput estimate; call it while commands are queued. A sample with fewer than `leastBytes` applied
   * is ignored, because it indicates a stall and says nothing about normal throughput.
   */
  sample(now: number, appliedBytes: number, leastBytes: number): void {
    this.start ??= { at: now, bytes: appliedBytes };
    const elapsedMs = now - this.start.at;
    const bytes = appliedBytes - this.start.bytes;
    if (elapsedMs < leastSampleMs || bytes < leastBytes) return;
    this.rate = bytes / elapsedMs;
    if (elapsedMs >= halfLifeMs) this.start = { at: now - elapsedMs / 2, bytes: appliedBytes - bytes / 2 };
  }

  /** Discards the throughput estimate. Call it when the queue is empty or the leader has changed. */
  reset(): void {
    this.start = null;
    this.rate = Number.POSITIVE_INFINITY;
  }

  /** How long a command waits behind this many bytes; 0 while that is unknown. */
  waitMs(bytesAhead: number): number {
    return bytesAhead / this.rate;
  }
}
