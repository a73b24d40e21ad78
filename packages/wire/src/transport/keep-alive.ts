import type { Clock, Timer } from '@raft/core';

export interface KeepAliveTimes {
  /** How often a connection without messages is pinged. */
  readonly intervalMs: number;
  /** How long the pong may take then. */
  readonly timeoutMs: number;
  /** How often a connection with messages is pinged. */
  readonly busyIntervalMs: number;
  /** How long the pong to the latest ping may take then. */
  busyTimeoutMs(): number;
}

export interface KeepAliveEvents {
  ping(): void;
  /** Whether the other side has taken bytes since the last ping while more were waiting: a sign of life as well. */
  isTaking(): boolean;
  onSilence(): void;
}

/**
 * Pings, and notices when no pong comes: TCP by itself does so only after minutes. While messages are sent it pings more
 * often, because they would be lost.
 */
export class KeepAlive {
  private timer: Timer | undefined;
  private lastSign: number;
  private asked = false;
  /** The pong is awaited as while messages are sent. */
  private hurried = false;
  /** A message was sent after the latest ping. */
  private unconfirmed = false;

  constructor(
    private readonly clock: Clock,
    private readonly times: KeepAliveTimes,
    private readonly events: KeepAliveEvents,
  ) {
    this.lastSign = clock.now();
    this.wait();
  }

  /** A message is sent at `now` of the clock. */
  touch(now: number): void {
    if (now - this.lastSign >= this.times.busyIntervalMs) this.probe();
    if (this.unconfirmed) return;
    this.unconfirmed = true;
    if (!this.asked) this.wait();
  }

  /** Finds out soon whether the connection is alive. A ping that is on its way serves for that. */
  probe(): void {
    if (!this.asked) this.hurry();
    else if (!this.hurried) {
      // It was pinged while nothing was sent, and would have had longer.
      this.hurried = true;
      this.await(this.times.busyTimeoutMs());
    }
  }

  /** Pings now, and waits for the pong as while messages are sent. */
  hurry(): void {
    this.hurried = true;
    this.ping();
    this.await(this.times.busyTimeoutMs());
  }

  /** The pong to an earlier ping has come: the latest one gets its time again. */
  extend(): void {
    this.await(this.times.busyTimeoutMs());
  }

  onPong(): void {
    this.asked = false;
    this.hurried = false;
    this.lastSign = this.clock.now();
    this.wait();
  }

  stop(): void {
    this.timer?.cancel();
  }

  /** The last message before a pause is followed by a ping too, so that its loss is reported. */
  private wait(): void {
    this.timer?.cancel();
    const { intervalMs, timeoutMs, busyIntervalMs } = this.times;
    if (this.unconfirmed) {
      const dueMs = this.lastSign + Math.min(busyIntervalMs, intervalMs) - this.clock.now();
      this.timer = this.clock.setTimer(() => this.hurry(), Math.max(0, dueMs));
      return;
    }
    this.timer = this.clock.setTimer(() => {
      this.ping();
      this.await(timeoutMs);
    }, intervalMs);
  }

  private ping(): void {
    this.asked = true;
    this.unconfirmed = false;
    this.events.ping();
  }

  private await(answerMs: number): void {
    this.timer?.cancel();
    this.timer = this.clock.setTimer(() => {
      if (this.events.isTaking()) this.await(answerMs);
      else this.events.onSilence();
    }, answerMs);
  }
}
