import { type Clock, type FailedCalls, RaftError } from '@raft/base';
import type { Observers } from '../loop/observers.js';
import { Histogram } from './histogram.js';
import { RecentSeconds } from './recent-seconds.js';
import type { ForwardedBatch, TracedEntries } from './traced-entries.js';

/** Reports the outcomes of this node's calls of `apply`, in batches. */
export class ProposalMetrics {
  /**
   * The time from an `apply` call to its result. All calls of a batch are recorded with the duration of its oldest
   * call.
   */
  readonly latency = new Histogram();
  /** The writes and reads that were rejected with `RAFT_OVERLOADED`. */
  readonly overloaded = new RecentSeconds();
  /** The number of calls that failed in this event-loop iteration, by reason. They are reported together at its end. */
  private failures = new Map<FailedCalls['reason'], number>();

  constructor(
    private readonly clock: Clock,
    private readonly observers: Observers,
    private readonly traced: Pick<TracedEntries, 'forwarded'>,
  ) {}

  accepted(commands: number): void {
    this.observers.current?.callsAccepted?.({ commands });
  }

  /** The leader has appended forwarded commands: sent at `sentAt`, acknowledged now. */
  forwarded(
    calls: readonly { readonly trace: string }[],
    { sentAt, ...handover }: Omit<ForwardedBatch, 'durationMs'> & { readonly sentAt: number },
  ): void {
    if (!calls.some(({ trace }) => trace !== '')) return;
    this.traced.forwarded(calls, { ...handover, durationMs: this.clock.now() - sentAt });
  }

  finished(commands: number, openedAt: number): void {
    const durationMs = this.clock.now() - openedAt;
    this.latency.record(durationMs, commands);
    this.observers.current?.callsFinished?.({ commands, durationMs });
  }

  failed(error: unknown): void {
    this.count({ reason: error instanceof RaftError ? error.code : 'aborted', commands: 1 });
  }

  /** `ReadMetrics` reports the read to the observers. */
  readFailed(error: unknown): void {
    if (error instanceof RaftError && error.code === 'RAFT_OVERLOADED') this.overloaded.add(1, this.clock.now());
  }

  count({ reason, commands }: FailedCalls, isThrottled = false): void {
    if (reason === 'RAFT_OVERLOADED' && !isThrottled) this.overloaded.add(commands, this.clock.now());
    if (this.observers.current?.callsFailed === undefined) return;
    if (this.failures.size === 0) this.clock.defer(() => this.reportFailures());
    this.failures.set(reason, (this.failures.get(reason) ?? 0) + commands);
  }

  private reportFailures(): void {
    const { failures } = this;
    this.failures = new Map();
    for (const [reason, commands] of failures) this.observers.current?.callsFailed?.({ reason, commands });
  }
}
