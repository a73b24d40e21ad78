import type { Socket } from 'node:net';

/**
 * Maximum bytes per socket write. A socket reports progress only for complete writes, so larger ones would make a slow
 * connection look dead.
 */
const maxSocketBytes = 256 * 1024;

/** Writes frames to a socket in order. Frames written together go out in one system call. */
export class SocketWriter {
  private readonly maxSocketBytes: number;
  private readonly waiting: Buffer[] = [];
  private waitingBytes = 0;
  private isGathering = false;
  /** The bytes that the socket was last given at once. */
  private lastBytes = 0;

  constructor(private readonly socket: Socket) {
    // A socket filled below its high water mark never emits `drain`.
    this.maxSocketBytes = Math.max(maxSocketBytes, socket.writableHighWaterMark);
    socket.on('drain', () => this.fill());
  }

  /** Bytes written but still buffered in this process. */
  get unsentBytes(): number {
    return this.waitingBytes + this.socket.writableLength;
  }

  /** Whether bytes wait for an earlier write. The socket passes on one write at a time, at once if the kernel has room. */
  get isHolding(): boolean {
    return this.waitingBytes > 0 || this.socket.writableLength > this.lastBytes;
  }

  write(frame: Buffer): void {
    if (!this.socket.writable) return;
    this.waiting.push(frame);
    this.waitingBytes += frame.length;
    if (this.isGathering) return;
    this.isGathering = true;
    // The sender has usually flushed by then. A promise is cheaper than `nextTick` or `queueMicrotask`.
    void Promise.resolve().then(this.flush);
  }

  readonly flush = (): void => {
    if (!this.isGathering) return;
    this.isGathering = false;
    this.fill();
  };

  /** Ends the socket after everything that was written. */
  end(): void {
    this.flush();
    this.fill(Number.POSITIVE_INFINITY);
    this.socket.end();
  }

  /** Keeps writing while the kernel accepts the data immediately. */
  private fill(maxBytes = this.maxSocketBytes): void {
    const { socket } = this;
    while (this.waitingBytes > 0 && socket.writable && socket.writableLength < maxBytes) {
      const room = maxBytes - socket.writableLength;
      this.lastBytes = Math.min(room, this.waitingBytes);
      if (this.waiting.length === 1 && this.waitingBytes <= room) {
        this.waitingBytes = 0;
        socket.write(this.waiting.pop()!);
        return;
      }
      socket.cork();
      this.writeWaiting(room);
      socket.uncork();
    }
  }

  /** Writes the next `maxBytes` of the queue: several frames, or part of one. */
  private writeWaiting(maxBytes: number): void {
    const { waiting } = this;
    let bytes = 0;
    let frames = 0;
    for (let frame = waiting[0]; frame !== undefined && bytes < maxBytes; frame = waiting[frames]) {
      const part = frame.subarray(0, maxBytes - bytes);
      this.socket.write(part);
      bytes += part.length;
      if (part.length === frame.length) frames++;
      else waiting[frames] = frame.subarray(part.length);
    }
    waiting.splice(0, frames);
    this.waitingBytes -= bytes;
  }
}
