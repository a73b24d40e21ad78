/**
 * The client protocol between the processes that share a directory. Each frame has the length prefix of gRPC. A frame
 * of the client protocol is a JSON array or binary, and a JSON object is a notice of this carrier. Releases run side by
 * side here during a deploy, so unknown notices and fields are ignored.
 */

import type { Socket } from 'node:net';
import { RaftError } from '@raft/base';
import { isBinaryFrame } from '@raft/base/client-protocol';
import type { MachineCode } from '@raft/base/internal';
import type { Wire, WireEvents } from '@raft/client/carrier';
import type { ClientConnection, ClientServer, ConnectionOptions } from '@raft/client-server';
import { GrpcReader, grpcPrefixBytes, writeGrpcPrefix } from '@raft/wire/grpc';
import type { Profile } from '../directory/profile.js';

/** The first frame of a client. */
export interface Hello {
  readonly type: 'hello';
  /** The client's release: 14 for 0.14. 0.13.0 sends none. */
  readonly release?: number;
  /** The options that all processes of a directory must agree on. */
  readonly id: string | null;
  readonly hasStateMachine: boolean;
  readonly resultsInCodec: boolean;
  /** Whether the client's process can take the member over, and so responds to a `prepare` notice. */
  readonly canTakeOver: boolean;
  /** `profile` and `pid` are absent from the CLI, and from the connection that renews leases. */
  readonly profile?: Profile;
  readonly pid?: number;
  /**
   * Describes the state machine code that this process would run if it took over the member; null if unknown.
   */
  readonly code?: MachineCode | null;
  /** For a worker of `node:cluster`, as under pm2: the process id of its primary. */
  readonly primary?: number;
  /** The client has used this directory's member before. */
  readonly wasServed?: boolean;
  /**
   * Set by the `raft` CLI: the API that it wants to use. The CLI never runs the member, so its options are not
   * compared with the options of the member.
   */
  readonly visit?: 'admin' | 'map';
}

export type Notice =
  | Hello
  /** The last frame: from here on, the connection carries the HTTP of the admin API. */
  | { readonly type: 'admin' }
  /** The member runs, but does not answer before it has caught up with its cluster. */
  | { readonly type: 'waiting'; readonly why: string }
  /** The member is about to stop, and asks this process to prepare a takeover. */
  | { readonly type: 'prepare' }
  | { readonly type: 'prepared'; readonly isWilling: boolean }
  /** The member stops now, and another process has agreed to take over. */
  | { readonly type: 'moving' };

/** A client's socket, which can be written to at once. */
export interface Dialed {
  readonly socket: Socket;
  /** Whether the member was reached. Bytes that arrive earlier belong to the key exchange of Windows. */
  readonly established: Promise<boolean>;
}

export class FramedSocket {
  onFrame: (frame: string) => void = () => {};
  onBytes: (frame: Buffer) => void = () => void this.socket.destroy(new Error('a binary frame was not expected'));
  onNotice: (notice: Notice) => void = () => {};

  constructor(
    readonly socket: Socket,
    { maxBytes = Number.POSITIVE_INFINITY, established }: { maxBytes?: number; established?: Promise<boolean> } = {},
  ) {
    const reader = new GrpcReader((bytes) => {
      if (bytes > maxBytes) socket.destroy(new Error(`a frame of ${bytes} bytes is too large`));
      return bytes <= maxBytes;
    });
    const read = (chunk: Buffer): void => void reader.push(chunk, (message) => this.#receive(message));
    if (established === undefined) socket.on('data', read);
    else void established.then((isMember) => isMember && socket.on('data', read));
    // Every error is followed by `close`.
    socket.on('error', () => {});
  }

  send(frame: string | Uint8Array, sent?: () => void): void {
    const bytes = Buffer.byteLength(frame);
    const buffer = Buffer.allocUnsafe(grpcPrefixBytes + bytes);
    writeGrpcPrefix(buffer, bytes);
    if (typeof frame === 'string') buffer.write(frame, grpcPrefixBytes);
    else buffer.set(frame, grpcPrefixBytes);
    this.socket.write(buffer, sent);
  }

  notify(notice: Notice): void {
    this.send(JSON.stringify(notice));
  }

  /** Tells the client why, in the client protocol, and disconnects. */
  reject(error: unknown): void {
    this.send(JSON.stringify([['closing', RaftError.from(error).toJSON()]]));
    this.socket.end();
  }

  #receive(message: Buffer): void {
    if (isBinaryFrame(message)) return this.onBytes(message);
    const text = message.toString();
    if (text.startsWith('[')) return this.onFrame(text);
    let notice: Notice;
    try {
      notice = Object(JSON.parse(text));
    } catch (error) {
      return void this.socket.destroy(error as Error);
    }
    this.onNotice(notice);
  }
}

/**
 * Adapts a socket to the client's `Wire` interface. When the socket closes, `failureOf` turns its error, or null, into
 * the error that the client gets.
 */
export function socketWire(
  framed: FramedSocket,
  events: WireEvents,
  failureOf: (cause: NodeJS.ErrnoException | null) => RaftError,
): Wire {
  const { socket } = framed;
  framed.onFrame = events.frame;
  socket.on('close', () => events.failed(failureOf(socket.errored))).unref();
  return {
    get bytesRead() {
      return socket.bytesRead;
    },
    send: (frame) => framed.send(frame),
    sendBytes: (frame) => framed.send(frame),
    terminate: () => void socket.destroy(),
  };
}

/** Serves the client protocol on a socket. Throws if `ClientServer.accept` rejects the connection. */
export function serveSocket(server: ClientServer, framed: FramedSocket, options: ConnectionOptions): void {
  const { socket } = framed;
  const connection: ClientConnection = server.accept(
    {
      send: (frame, sent) => framed.send(frame, sent),
      pause: () => void socket.pause(),
      resume: () => void socket.resume(),
      close: () => void socket.end(),
      terminate: () => void socket.destroy(),
    },
    { ...options, carriesBytes: true },
  );
  framed.onFrame = framed.onBytes = connection.receive;
  socket.on('close', () => connection.ended());
}
