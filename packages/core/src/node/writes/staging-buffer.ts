const slabBytes = 64 * 1024;

/**
 * Holds copies of commands until they are encoded into a log block, so that a caller may reuse its buffer as soon as `apply`
 * returns. A leader uses the same memory for batch after batch: new memory would cost far more than the copy.
 */
export class StagingBuffer {
  private slab = new ArrayBuffer(0);
  private used = 0;
  private isPinned = false;

  copy(bytes: Uint8Array): Uint8Array {
    const { length } = bytes;
    if (length > slabBytes / 4) return Buffer.from(bytes);
    if (this.used + length >= this.slab.byteLength) {
      this.slab = Buffer.allocUnsafeSlow(slabBytes).buffer;
      this.used = 0;
      this.isPinned = false;
    }
    const copy = new Uint8Array(this.slab, this.used, length);
    copy.set(bytes);
    this.used += length;
    return copy;
  }

  /** Keeps `rewind` from reusing the memory of the copies made so far. */
  pin(): void {
    this.isPinned = true;
  }

  /** Reuses the memory, unless it is pinned. Call it when no copy is needed any more. */
  rewind(): void {
    if (!this.isPinned) this.used = 0;
  }
}
