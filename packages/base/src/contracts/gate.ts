/**
 * Lets a server delay a query, or the next batch of a watch, until it has room for the response. A waiting request
 * holds no response in memory.
 */
export interface Gate {
  admits(): boolean;
  /** Calls `retry` when `admits` may be true: once, even if it is passed again meanwhile. */
  wait(retry: () => void): void;
}
