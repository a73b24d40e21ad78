import type { Socket } from 'node:net';
import type { TlsOptions } from '@raft/core';
import {
  type Connection,
  type ConnectionEvents,
  type Entrance,
  FramePump,
  remoteOf,
  vouchesFor,
} from '@raft/wire/transport';
import { FrameReader } from './frame-reader.js';
import { SocketWriter } from './socket-writer.js';

/** How long a peer may take to read what was written before the end. */
const lingerMs = 200;

/** Frames over a socket, plain or encrypted. */
export class SocketConnection implements Connection {
  readonly remoteAddress: string;
  readonly remote: string;
  private readonly pump: FramePump;
  private readonly writer: SocketWriter;
  private events: ConnectionEvents | undefined;
  private cause: Error | undefined;

  /** @param entrance where the connection arrived; undefined when this node has dialled it */
  constructor(
    private readonly socket: Socket,
    private readonly tls: TlsOptions | undefined,
    private readonly entrance?: Entrance,
  ) {
    this.remoteAddress = socket.remoteAddress ?? '';
    this.remote = remoteOf(socket);
    this.writer = new SocketWriter(socket);
    this.pump = new FramePump(
      new FrameReader(0),
      (frame) => this.events?.onFrame(frame),
      (error) => socket.destroy(error),
    );
    socket.on('data', (chunk: Buffer) => {
      this.pump.push(chunk);
      // Request more data now. Otherwise the stream does so in a separate tick, which delays the responses.
      socket.read(0);
    });
    socket.on('error', (error) => {
      this.cause = error;
    });
    socket.on('close', () => this.events?.onClosed(this.cause));
  }

  set maxPayloadBytes(bytes: number) {
    this.pump.source.maxPayloadBytes = bytes;
  }

  get unsentBytes(): number {
    return this.writer.unsentBytes;
  }

  get isHolding(): boolean {
    return this.writer.isHolding;
  }

  get sentBytes(): number {
    return this.socket.bytesWritten - this.socket.writableLength;
  }

  /** Sets the event handlers. Called once, before any event. */
  report(events: ConnectionEvents): void {
    this.events = events;
  }

  vouchesFor(nodeId: string): boolean {
    return vouchesFor(this.socket, nodeId, this.tls);
  }

  admit(): void {
    this.entrance?.admit(this.socket);
  }

  write(frame: Buffer): void {
    this.writer.write(frame);
  }

  flush(): void {
    this.writer.flush();
  }

  pause(): void {
    this.pump.pause();
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
    this.pump.resume();
  }

  end(): void {
    // The socket closes when the other side has ended it too, and that is after it has read everything.
    this.writer.end();
    this.socket.resume();
    const timer = setTimeout(() => this.socket.destroy(), lingerMs);
    this.socket.once('close', () => clearTimeout(timer));
  }

  destroy(): void {
    this.pump.stop();
    this.socket.destroy();
  }
}
