import type { Clock, LossCause, RaftError, Timer } from '@raft/base';

/** Losses within this many milliseconds after a report are reported together. */
const windowMs = 100;

/**
 * Reports lost messages: the first loss at the end of this event-loop iteration, later ones once per window. Every loss
 * is followed by a report. Reports are never synchronous, because the sender is not re-entrant.
 */
export class LossReport {
  private reason: string | RaftError | undefined;
  private timer: Timer | undefined;
  private scheduled = false;
  private stopped = false;

  constructor(
    private readonly clock: Clock,
    private readonly report: (reason: string, cause: LossCause) => void,
  ) {}

  /** Records that a message was or may have been lost. */
  add(reason: string | RaftError): void {
    this.reason ??= reason;
    if (this.timer !== undefined || this.scheduled) return;
    this.scheduled = true;
    process.nextTick(() => {
      this.scheduled = false;
      this.deliver();
    });
  }

  /** Gives the losses that are not reported yet another reason. */
  replaceReason(reason: string): void {
    if (this.reason !== undefined) this.reason = reason;
  }

  /** Called for a new connection: the next loss is reported without delay. */
  reset(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.deliver();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  private deliver(): void {
    const { reason } = this;
    if (this.stopped || reason === undefined) return;
    this.reason = undefined;
    this.timer = this.clock.setTimer(() => {
      this.timer = undefined;
      this.deliver();
    }, windowMs);
    if (typeof reason === 'string') this.report(reason, {});
    else this.report(reason.message, causeOf(reason));
  }
}

function causeOf({ code, details: { otherNodeId } }: RaftError): LossCause {
  if (code === 'RAFT_CLUSTER_MISMATCH') return { isOtherCluster: true };
  return typeof otherNodeId === 'string' ? { otherNodeId } : {};
}
