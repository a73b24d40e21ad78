import type { MachineCaller, ServedNode, WatchBatch, WatchOptions } from '@raft/base';

/** Moves the frames of one client, reliably and in order. */
export interface Carrier {
  /** Calls `sent` when the frame no longer takes memory in this process, or is lost. */
  send(frame: string, sent: () => void): void;
  /** Stops delivering frames until `resume`. */
  pause(): void;
  resume(): void;
  /** Ends the connection after the frames that were sent. */
  close(): void;
  /** Ends the connection at once. */
  terminate(): void;
}

/** What a connection needs of a node for its commands, queries and watches. */
export type StateCalls = Pick<MachineCaller<unknown, unknown, unknown, unknown>, 'apply' | 'read'> &
  Pick<ServedNode, 'isLeader'> &
  Partial<Pick<ServedNode, 'applyFrame'>> & {
    watch(query: unknown, options: WatchOptions): AsyncGenerator<WatchBatch<unknown>>;
  };

/**
 * Authorizes a client. It is checked on every request, because credentials can be revoked while a connection is open.
 */
export interface Permit {
  /** Takes the place of the node, to check each request or to name its sender. */
  readonly calls?: StateCalls;
  /**
   * Runs `call` if the client may use this route of the admin API, such as `POST /nodes/add`. Default: it may use none.
   */
  perform?<T>(route: string, subject: string, call: () => Promise<T>): Promise<T>;
  /** Throws unless the client may read. */
  checkRead(): void;
  /** Calls `propose` if the client may write these `count` commands, and otherwise `deny`. */
  write(count: number, propose: () => readonly Promise<unknown>[], deny: (error: unknown) => void): void;
}

export interface ConnectionOptions {
  /** Default: the client may do everything. */
  readonly permit?: Permit;
  /** Whether results and events are encoded by the node's codec. Default false. */
  readonly resultsInCodec?: boolean;
  /**
   * Whether the carrier passes a frame whose first byte is 0 to `receive` as bytes, which makes writes cheaper. Default
   * false.
   */
  readonly carriesBytes?: boolean;
}

/** What a carrier tells the server about its client. */
export interface ClientConnection {
  /** Pass a large text frame as its bytes in UTF-8, so that it stays outside the heap while it waits to be parsed. */
  receive(frame: string | Uint8Array): void;
  /**
   * More bytes have arrived for a frame that is not complete. They count towards the budget until the next `receive`.
   */
  arriving(bytes: number): void;
  /** The connection has ended. Idempotent. */
  ended(): void;
}
