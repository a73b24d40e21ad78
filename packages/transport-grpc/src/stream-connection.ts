import { type Connection, type ConnectionEvents, FramePump } from '@raft/wire/transport';
import { Checksums } from './checksums.js';
import { FrameReader } from './frame.js';

/** Frames that are ready together share a stream element of up to this size, to save the per-element overhead. */
const maxBatchBytes = 65_536;
/** How long a peer may take to read what was written before the end. */
const lingerMs = 200;

/** What a connection knows besides its stream. */
export interface StreamContext extends Pick<Connection, 'remoteAddress' | 'remote' | 'vouchesFor' | 'admit'> {
  /** Closes the connection that carries the stream. */
  destroy(): void;
}

/** A stream of gRPC messages: a `MessageStream`, or a call of grpc-js. */
export interface FrameStream {
  on(event: 'data', listener: (element: Buffer) => void): unknown;
  /** Sends one message, which is the `parts` in order, and has `bytes` in all. */
  write(parts: readonly Buffer[], bytes: number, onSent: () => void): unknown;
  end(): unknown;
  pause(): unknown;
  resume(): unknown;
}

/** Adapts a stream that takes each message in one piece. */
export function framesOver(
  stream: Omit<FrameStream, 'write'> & { write(message: Buffer, onSent: () => void): unknown },
): FrameStream {
  return {
    on: (event, listener) => stream.on(event, listener),
    write: (parts, bytes, onSent) => stream.write(Buffer.concat(parts, bytes), onSent),
    end: () => stream.end(),
    pause: () => stream.pause(),
    resume: () => stream.resume(),
  };
}

/** Frames over a bidirectional stream that has a connection of its own. */
export class StreamConnection implements Connection {
  readonly remoteAddress: string;
  readonly remote: string;
  sentBytes = 0;
  private readonly checksums = new Checksums();
  private readonly pump: FramePump;
  private events: ConnectionEvents | undefined;
  private closed = false;
  private readonly waiting: Buffer[] = [];
  private waitingBytes = 0;
  /** Bytes of the element being sent. The next element is batched meanwhile. */
  private leavingBytes = 0;
  private scheduled = false;
  private linger: NodeJS.Timeout | undefined;

  constructor(
    private readonly stream: FrameStream,
    private readonly context: StreamContext,
  ) {
    this.remoteAddress = context.remoteAddress;
    this.remote = context.remote;
    this.pump = new FramePump(
      new FrameReader(this.checksums),
      (frame) => this.events?.onFrame(frame),
      (error) => {
        this.destroy();
        this.onClosed(error);
      },
    );
    stream.on('data', (element: Buffer) => this.pump.push(element));
  }

  set maxPayloadBytes(bytes: number) {
    this.pump.source.maxPayloadBytes = bytes;
  }

  get unsentBytes(): number {
    return this.waitingBytes + this.leavingBytes;
  }

  /** Sets the event handlers. Called once, before any event. */
  report(events: ConnectionEvents): void {
    this.events = events;
  }

  /** The stream has ended. */
  onClosed(cause?: Error): void {
    if (this.closed) return;
    this.closed = true;
    clearTimeout(this.linger);
    // After a clean end, frames already received are still delivered.
    if (cause !== undefined) this.pump.stop();
    this.events?.onClosed(cause);
  }

  vouchesFor(nodeId: string): boolean {
    return this.context.vouchesFor(nodeId);
  }

  admit(): void {
    this.context.admit();
  }

  write(frame: Buffer): void {
    if (this.closed) return;
    this.waiting.push(frame);
    this.waitingBytes += frame.length;
    if (this.scheduled || this.leavingBytes > 0) return;
    this.scheduled = true;
    process.nextTick(() => this.flush());
  }

  flush(): void {
    this.scheduled = false;
    if (this.leavingBytes === 0 && this.waiting.length > 0) this.writeElement(this.nextFrames());
  }

  pause(): void {
    this.pump.pause();
    this.stream.pause();
  }

  resume(): void {
    this.stream.resume();
    this.pump.resume();
  }

  end(): void {
    while (this.waiting.length > 0) this.writeElement(this.nextFrames());
    this.stream.end();
    if (!this.closed) this.linger = setTimeout(() => this.context.destroy(), lingerMs);
  }

  destroy(): void {
    this.pump.stop();
    this.context.destroy();
  }

  /** Takes the queued frames of one kind that share the next stream element. */
  private nextFrames(): Buffer[] {
    const [first] = this.waiting;
    let count = 0;
    let bytes = 0;
    for (const frame of this.waiting) {
      if (count > 0 && (frame[0] !== first?.[0] || bytes + frame.length > maxBatchBytes)) break;
      count++;
      bytes += frame.length;
    }
    this.waitingBytes -= bytes;
    return this.waiting.splice(0, count);
  }

  private writeElement(frames: readonly Buffer[]): void {
    const parts = this.checksums.seal(frames);
    const bytes = parts.reduce((sum, { length }) => sum + length, 0);
    this.leavingBytes += bytes;
    this.stream.write(parts, bytes, () => {
      this.leavingBytes -= bytes;
      this.sentBytes += bytes;
      this.flush();
    });
  }
}
