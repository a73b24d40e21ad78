/** A scheduled timer. Cancelling it after it has fired or was cancelled does nothing. */
export interface Timer {
  cancel(): void;
}

/** Time and scheduling, injected so that a simulator can control both. Core reads no other clock. */
export interface Clock {
  /** Monotonic milliseconds from an arbitrary origin: the only time that consensus depends on. */
  now(): number;
  /** Wall-clock milliseconds since 1970: informational, never trusted. */
  wallNow(): number;
  /** Calls `callback` once, no earlier than `delayMs` from now by `now()`: never a fraction early. */
  setTimer(callback: () => void, delayMs: number): Timer;
  /** Calls `callback` once, at the end of this event-loop iteration, after pending I/O has been read. */
  defer(callback: () => void): void;
}

/** A uniform draw from [0, 1). */
export type Random = () => number;
