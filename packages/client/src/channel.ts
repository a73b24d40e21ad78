import type { KeepAlive } from './keep-alive.js';
import type { PendingCalls } from './pending.js';

/** The part of the dispatcher that commands, queries and watches use. */
export interface RequestChannel {
  readonly pending: PendingCalls;
  readonly keepAlive: KeepAlive;
  /** The highest log index that the client has seen. */
  readonly seen: number;
  readonly isConnected: boolean;
  /** A message id that was never used. */
  nextId(): number;
  /** Schedules a send. All messages that are queued by then share a frame. */
  wake(): void;
}
