import type { LookupFunction } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { PeerAddress } from '@raft/core';

/** Frame types. Messages flow from the dialler to the acceptor; only control frames flow back. */
export const FrameKind = Object.freeze({
  /** The dialler's `Handshake`. Always and only its first frame. */
  handshake: 1,
  /** The acceptor's `HandshakeReply`. Always and only its first frame. */
  handshakeReply: 2,
  /** An `Envelope`, from the dialler. */
  message: 3,
  /** Keep-alive request to the acceptor. Empty. */
  ping: 4,
  /** Keep-alive response. Empty. */
  pong: 5,
  /** Proves that the sender knows the cluster secret. Follows the handshakes; the acceptor sends it first. */
  proof: 6,
  /** Asks the dialler to open a new connection and then close this one. Empty. */
  renew: 7,
} as const);

export type FrameKind = (typeof FrameKind)[keyof typeof FrameKind];

export interface Frame {
  readonly kind: FrameKind;
  /** The payload is compressed; only messages are. */
  readonly deflated: boolean;
  /** Never modified, so decoded messages may keep views into it. */
  readonly payload: Buffer;
}

/**
 * Events of a connection. None fires synchronously inside a call to the connection or its carrier, except frames from
 * `resume`.
 */
export interface ConnectionEvents {
  onFrame(frame: Frame): void;
  /** Called once, as the last event. */
  onClosed(cause: Error | undefined): void;
}

export interface DialEvents extends ConnectionEvents {
  /** Frames may be written from now on. */
  onOpen(): void;
}

/** Frames in both directions, in order. */
export interface Connection {
  /** The remote IP address; empty if the socket is already closed. */
  readonly remoteAddress: string;
  /** The remote address and port, for logs. */
  readonly remote: string;
  /** Bytes written but still buffered in this process. */
  readonly unsentBytes: number;
  /**
   * Whether any of the `unsentBytes` have not reached the kernel yet. Optional: it saves a flush one event-loop iteration where
   * a write is reported as complete later than it is, as with TLS.
   */
  readonly isHolding?: boolean;
  /** Bytes that have left this process since the connection was made. */
  readonly sentBytes: number;
  /** The largest payload to accept. A larger one closes the connection. */
  maxPayloadBytes: number;
  /** Whether the remote certificate is valid for this node id. True if no certificate was requested. */
  vouchesFor(nodeId: string): boolean;
  /** Marks the connection as identified, which exempts it from the limits on unidentified connections. */
  admit(): void;
  /** Sends a frame made by `Carrier.seal`. Does nothing on a closed connection. */
  write(frame: Buffer): void;
  /** Starts sending the written frames. The transport then waits for the `unsentBytes`, as long as `sentBytes` grows. */
  flush(): void;
  /** No frame is read until `resume`. */
  pause(): void;
  resume(): void;
  /** Sends what can be sent without blocking, then closes. */
  end(): void;
  /** Closes now. */
  destroy(): void;
}

/** The transport-specific part: moves frames between nodes. */
export interface Carrier {
  /** Bytes to leave free in front of a payload. */
  readonly headerBytes: number;
  /**
   * Confirms that `dial` encrypts with `key`, and that `listen` accepts such connections, as `Entrance` does. Without it, a
   * transport that has a `clusterSecret` and no `tls` does not start.
   */
  readonly encryptsWithKey?: boolean;
  /** Turns a buffer into a frame. The payload starts at `headerBytes`. */
  seal(frame: Buffer, kind: FrameKind, deflated?: boolean): void;
  /**
   * Opens a connection. Failures are reported to `events`. Pass `lookup` to `net.connect`, so that the connection does
   * not depend on DNS once the peer's address is known. If there is a `key`, connect with `tls.connect` and those options.
   */
  dial(peer: PeerAddress, events: DialEvents, lookup?: LookupFunction, key?: ConnectionOptions): Connection;
  /**
   * Listens and returns the port. Calls `accept` for every connection. On failure, rejects with
   * `RAFT_TRANSPORT_UNAVAILABLE` and leaves nothing open.
   */
  listen(accept: (connection: Connection) => ConnectionEvents): Promise<number>;
  /** Stops accepting and resolves once every connection is closed. The connections' users must close them. */
  close(): Promise<void>;
}

/** A frame around a copy of `payload`. */
export function frameOf(carrier: Carrier, kind: FrameKind, payload: Uint8Array, deflated = false): Buffer {
  const frame = Buffer.allocUnsafe(carrier.headerBytes + payload.length);
  frame.set(payload, carrier.headerBytes);
  carrier.seal(frame, kind, deflated);
  return frame;
}
