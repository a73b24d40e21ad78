import type { Clock, Timer } from '@raft/core';

export interface KeepAliveTimes {
  /** Ping interval of an idle connection. */
  readonly intervalMs: number;
  /** Pong timeout of an idle connection. */
  readonly timeoutMs: number;
  /** Ping interval of a busy connection. */
  readonly busyIntervalMs: number;
  /** Pong timeout of a busy connection, for the latest ping. */
  busyTimeoutMs(): number;
}

export interface KeepAliveEvents {
  ping(): void;
  /** Whether a backlog has drained since the last ping, which also shows that the peer is alive. */
  isBacklogDraining(): boolean;
  onSilence(): void;
}

/**
 * Detects dead connections with pings; TCP alone takes minutes. Pings more often while messages are being sent, because
 * they would be lost.
 */
export class KeepAlive {
  private timer: Timer | undefined;
  private lastResponseAt: number;
  private asked = false;
  /** The busy timeout applies to the pending ping. */
  private usesBusyTimeout = false;
  /** A message was sent after the latest ping. */
  private unconfirmed = false;

  constructor(
    private readonly clock: Clock,
    private readonly times: KeepAliveTimes,
    private readonly events: KeepAliveEvents,
  ) {
    this.lastResponseAt = clock.now();
    this.wait();
  }

  /** Records a message sent at clock time `now`. */
  touch(now: number): void {
    if (now - this.lastResponseAt >= this.times.busyIntervalMs) this.probe();
    if (this.unconfirmed) return;
    this.unconfirmed = true;
    if (!this.asked) this.wait();
  }

  /** Checks soon whether the connection is alive. Reuses a pending ping. */
  probe(): void {
    if (!this.asked) this.pingNow();
    else if (!this.usesBusyTimeout) {
      // The pending ping has the longer idle timeout: shorten it.
      this.usesBusyTimeout = true;
      this.await(this.times.busyTimeoutMs());
    }
  }

  /** Pings now, with the busy timeout. */
  pingNow(): void {
    this.usesBusyTimeout = true;
    this.ping();
    this.await(this.times.busyTimeoutMs());
  }

  /** An earlier ping was answered: restarts the latest ping's timeout. */
  extend(): void {
    this.await(this.times.busyTimeoutMs());
  }

  onPong(): void {
    this.asked = false;
    this.usesBusyTimeout = false;
    this.lastResponseAt = this.clock.now();
    this.wait();
  }

  stop(): void {
    this.timer?.cancel();
  }

  /**
   * The last message before a pause is followed by a ping too, so that its loss is reported. That timer is a little late, because while
   * messages flow, the ping is cheaper beside one of them than in a wake-up of its own.
   */
  private wait(): void {
    this.timer?.cancel();
    const { intervalMs, timeoutMs, busyIntervalMs } = this.times;
    if (this.unconfirmed) {
      const dueMs = this.lastResponseAt + Math.min(1.25 * busyIntervalMs, intervalMs) - this.clock.now();
      this.timer = this.clock.setTimer(() => this.pingNow(), Math.max(0, dueMs));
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
      if (this.events.isBacklogDraining()) this.await(answerMs);
      else this.events.onSilence();
    }, answerMs);
  }
}
