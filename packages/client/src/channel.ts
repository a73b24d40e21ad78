import type { KeepAlive } from './keep-alive.js';
import type { PendingCalls } from './pending.js';

/** What commands, queries and watches share. */
export interface Channel {
  readonly pending: PendingCalls;
  readonly keepAlive: KeepAlive;
  /** The highest log index that the client has seen. */
  readonly seen: number;
  readonly isConnected: boolean;
  /** A message id that was never used. */
  nextId(): number;
  /** Requests a call of `send`, in which all that is waiting by then shares a frame. */
  wake(): void;
}
