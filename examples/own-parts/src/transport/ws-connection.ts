import type { Socket } from 'node:net';
import type { TlsOptions } from '@raft/core';
import { type Connection, type ConnectionEvents, type Entrance, FrameKind, vouchesFor } from '@raft/wire/transport';
import { WebSocket } from 'ws';

/** A frame is one WebSocket message: a byte for its kind, a byte that says whether it is compressed, and the payload. */
export const headerBytes = 2;

export function seal(frame: Buffer, kind: FrameKind, deflated = false): void {
  frame.set([kind, Number(deflated)]);
}

/** How long the peer may take to confirm a close. */
const lingerMs = 200;

export class WsConnection implements Connection {
  readonly remoteAddress: string;
  readonly remote: string;
  /** The carrier sets it before the first event. */
  events: ConnectionEvents | undefined;
  /** `MessageTransport` sets it, and raises it after the handshake. */
  maxPayloadBytes = 0;
  sentBytes = 0;
  /** A paused WebSocket still emits the messages that it has read. */
  readonly #inbox: Buffer[] = [];
  #isPaused = false;
  #isClosed = false;
  #cause: Error | undefined;

  /** @param entrance where the connection arrived; undefined if this node has dialled it */
  constructor(
    private readonly ws: WebSocket,
    private readonly socket: Socket,
    private readonly tls: TlsOptions | undefined,
    private readonly entrance?: Entrance,
  ) {
    this.remoteAddress = socket.remoteAddress ?? '';
    this.remote = `${this.remoteAddress}:${socket.remotePort ?? 0}`;
    ws.on('message', (frame: Buffer) => {
      this.#inbox.push(frame);
      this.#deliver();
    });
    ws.on('error', (error) => this.#fail(error));
    socket.on('error', (error) => this.#fail(error));
    ws.on('close', () => {
      this.#isClosed = true;
      this.events?.onClosed(this.#cause);
    });
  }

  get unsentBytes(): number {
    return this.ws.bufferedAmount;
  }

  vouchesFor(nodeId: string): boolean {
    return vouchesFor(this.socket, nodeId, this.tls);
  }

  admit(): void {
    this.entrance?.admit(this.socket);
  }

  /** A frame that fails is never sent again: the peer may have got it. */
  write(frame: Buffer): void {
    if (this.ws.readyState !== WebSocket.OPEN) return;
    const { length } = frame;
    this.ws.send(frame, (error) => {
      if (!error) this.sentBytes += length;
    });
  }

  /** `write` holds nothing back. */
  flush(): void {}

  pause(): void {
    this.#isPaused = true;
    this.ws.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.ws.resume();
    this.#deliver();
  }

  end(): void {
    this.ws.close();
    setTimeout(() => this.destroy(), lingerMs).unref();
  }

  destroy(): void {
    this.#isClosed = true;
    this.ws.terminate();
    this.socket.destroy();
  }

  #deliver(): void {
    while (!this.#isPaused && !this.#isClosed) {
      const frame = this.#inbox.shift();
      if (frame === undefined) return;
      const kind = Object.values(FrameKind).find((known) => known === frame[0]);
      const payload = frame.subarray(headerBytes);
      if (kind === undefined || frame.length < headerBytes || payload.length > this.maxPayloadBytes) {
        this.#fail(new Error(`a frame of kind ${frame[0]} and ${frame.length} bytes is malformed or too large`));
      } else {
        this.events?.onFrame({ kind, deflated: frame[1] === 1, payload });
      }
    }
  }

  #fail(error: Error): void {
    this.#cause ??= error;
    this.destroy();
  }
}
