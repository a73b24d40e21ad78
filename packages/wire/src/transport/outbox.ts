import type { Connection } from './carrier.js';
import type { Environment } from './environment.js';
import type { Agreement } from './handshakes.js';

/**
 * The send queue of a connection: ordered and bounded in bytes. Frames wait here while the connection opens or a frame
 * is being compressed, and in the connection afterwards.
 */
export class Outbox {
  private waiting: Buffer[] = [];
  private waitingBytes = 0;
  private way: { readonly connection: Connection; readonly agreement: Agreement } | undefined;
  private compressing = false;

  /** @param onOversize called with the size of a message that the peer would not accept and that was dropped */
  constructor(
    private readonly environment: Environment,
    private readonly onOversize: (bytes: number) => void,
  ) {}

  /** Bytes pushed but still buffered in this process. */
  get bytes(): number {
    return this.waitingBytes + (this.way?.connection.unsentBytes ?? 0);
  }

  /** Queues a frame. Returns false if the queue is full. */
  push(frame: Buffer): boolean {
    if (this.bytes + frame.length > this.environment.settings.maxQueueBytes) return false;
    this.waiting.push(frame);
    this.waitingBytes += frame.length;
    this.flush();
    return true;
  }

  /** Where the frames go that are ready. */
  get connection(): Connection | undefined {
    return this.way?.connection;
  }

  /** Starts writing frames to `connection`. */
  attach(connection: Connection, agreement: Agreement): void {
    this.way = { connection, agreement };
    this.flush();
  }

  /** Stops writing frames. A frame that is being compressed stays queued uncompressed. */
  detach(): void {
    this.way = undefined;
    this.compressing = false;
  }

  /** Drops the connection and all queued frames. */
  clear(): void {
    this.detach();
    this.waiting = [];
    this.waitingBytes = 0;
  }

  /** Writes the remaining frames immediately. No more will be pushed. */
  finish(): void {
    const { way, waiting } = this;
    if (way === undefined) return;
    this.waiting = [];
    this.waitingBytes = 0;
    for (const frame of waiting) {
      if (this.payloadBytes(frame) <= way.agreement.maxMessageBytes) way.connection.write(frame);
      else this.onOversize(this.payloadBytes(frame));
    }
  }

  private flush(): void {
    const { compressor } = this.environment;
    while (this.way !== undefined && !this.compressing) {
      const frame = this.waiting[0];
      if (frame === undefined) return;
      const { agreement } = this.way;
      if (this.payloadBytes(frame) > agreement.maxMessageBytes) {
        this.shift(frame);
        this.onOversize(this.payloadBytes(frame));
      } else if (agreement.deflate && compressor.suits(frame)) {
        this.compressFirst(frame);
      } else {
        this.shift(frame);
        this.way.connection.write(frame);
      }
    }
  }

  private shift(frame: Buffer): void {
    this.waiting.shift();
    this.waitingBytes -= frame.length;
  }

  /** One at a time: concurrent compression would starve disk I/O of the thread pool. */
  private compressFirst(frame: Buffer): void {
    const { way } = this;
    this.compressing = true;
    void this.environment.compressor.compress(frame).then((compressed) => {
      if (way === undefined || way !== this.way) return;
      this.compressing = false;
      this.shift(frame);
      way.connection.write(compressed);
      this.flush();
    });
  }

  private payloadBytes(frame: Buffer): number {
    return frame.length - this.environment.carrier.headerBytes;
  }
}
