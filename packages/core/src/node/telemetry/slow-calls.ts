import type { NodeContext } from '../context/context.js';
import type { MachineCall } from './machine-call.js';
import { RecentSeconds, recentSeconds } from './recent-seconds.js';

/** From this time on, a command or query is slow. etcd has the same limit. */
export const slowCallMs = 100;
const lines = { max: 5, periodMs: 30_000 };

export interface SlowCall {
  readonly call: MachineCall;
  readonly ms: number;
  /** The part of `ms` for which it is known to have blocked the event loop. */
  readonly blockedMs: number;
  readonly endedAt: number;
}

/** The slower of two calls, unless the earlier is no longer recent. */
function slower(kept: SlowCall | null, next: SlowCall): SlowCall {
  return kept !== null && kept.ms > next.ms && next.endedAt - kept.endedAt < recentSeconds * 1_000 ? kept : next;
}

function fieldsOf({ call, ms }: SlowCall): Record<string, unknown> {
  return { ...call, ms: Math.round(ms) };
}

/** Logs slow commands and queries at a limited rate, and keeps what the health checks say of them. */
export class SlowCalls {
  /** The time in which at least one slow call ran. */
  readonly busyMs = new RecentSeconds();
  slowest: SlowCall | null = null;
  /** Of those that have blocked the event loop. */
  slowestBlocking: SlowCall | null = null;
  #countedUntil = Number.NEGATIVE_INFINITY;
  #period: { readonly endsAt: number; calls: number; slowestOmitted: SlowCall | null } | null = null;

  constructor(private readonly context: Pick<NodeContext, 'clock' | 'logger'>) {}

  /** A call has just returned after `ms`, of which it has blocked the event loop for `blockedMs`. */
  add(call: MachineCall, ms: number, blockedMs: number): void {
    const endedAt = this.context.clock.now();
    const slow = { call, ms, blockedMs, endedAt };
    this.busyMs.add(Math.min(ms, endedAt - this.#countedUntil), endedAt);
    this.#countedUntil = endedAt;
    this.slowest = slower(this.slowest, slow);
    if (blockedMs >= slowCallMs) this.slowestBlocking = slower(this.slowestBlocking, { ...slow, ms: blockedMs });
    this.#log(slow);
  }

  /** At the end of a period, logs how many lines it has left out. */
  poll(now: number): void {
    if (this.#period === null || now < this.#period.endsAt) return;
    const { calls, slowestOmitted } = this.#period;
    this.#period = null;
    if (slowestOmitted === null) return;
    const fields = { omitted: calls - lines.max, ...fieldsOf(slowestOmitted) };
    this.context.logger.warn(fields, 'further slow calls of the state machine were not logged; this was the slowest');
  }

  #log(slow: SlowCall): void {
    this.poll(slow.endedAt);
    this.#period ??= { endsAt: slow.endedAt + lines.periodMs, calls: 0, slowestOmitted: null };
    const period = this.#period;
    if (++period.calls <= lines.max) this.context.logger.warn(fieldsOf(slow), 'a call of the state machine was slow');
    else if (slow.ms > (period.slowestOmitted?.ms ?? 0)) period.slowestOmitted = slow;
  }
}
