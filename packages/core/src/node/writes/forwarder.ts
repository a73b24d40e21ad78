import { EntryType } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import type { ApplyCall } from './apply-call.js';

/** A batch that was sent to a leader, which has not responded. */
export interface Forwarded<R> {
  readonly id: number;
  readonly leader: string;
  /** The term of that leader. */
  readonly term: number;
  readonly calls: readonly ApplyCall<R>[];
  readonly sentAt: number;
  /**
   * The request id of the probes: empty requests sent after this batch to find out whether it was lost. 0 until one is
   * sent.
   */
  probeId: number;
  /** The transport has reported a loss of messages to the leader since the batch was sent. */
  mayBeLost: boolean;
  /** When to stop waiting for the response; Infinity while its leader is the current one and reachable. */
  giveUpAt: number;
}

/** The term of a probe. No leader ever has it, so every release rejects the request without appending anything. */
const probeTerm = Number.MAX_SAFE_INTEGER;

/**
 * Sends batches to the leader, one at a time: a later batch could otherwise be appended although an earlier one was lost or
 * rejected. The leader responds without waiting for its disk, so that costs one round trip.
 *
 * A slow response is not a lost one, and sending the batch again would add to the load that made it slow. So an empty probe follows
 * instead. Messages of one lane arrive in order: if the probe's response comes first, the batch or its response was lost.
 */
export class Forwarder<R> {
  pending: Forwarded<R> | null = null;
  private isTimerSet = false;

  constructor(
    private readonly parts: ContextWith<'ids'>,
    private readonly onLost: (calls: readonly ApplyCall<R>[]) => void,
  ) {}

  send(leader: string, term: number, calls: readonly ApplyCall<R>[]): void {
    const { transport, clock, ids } = this.parts;
    const id = ids.next();
    for (const call of calls) call.proposed = true;
    const sent = { id, leader, term, calls, sentAt: clock.now() };
    this.pending = { ...sent, probeId: 0, mayBeLost: false, giveUpAt: Number.POSITIVE_INFINITY };
    this.probeLater();
    const fence = calls.length === 0 ? probeTerm : (calls.find((call) => call.fence !== undefined)?.fence ?? 0);
    const commands = calls.map(({ data, trace, type }) => ({ data, trace, session: type === EntryType.session }));
    transport.send(leader, { type: 'proposeRequest', id, term: fence, commands });
  }

  /** Holds the lane until the leader has responded to an empty batch, or is given up. */
  checkLeader(leader: string, term: number): void {
    this.send(leader, term, []);
  }

  /** The batch that this response is for, which is then no longer pending; null for any other response. */
  answered(from: string, id: number): Forwarded<R> | null {
    const { pending } = this;
    if (pending?.leader !== from) return null;
    if (id === pending.probeId) this.giveUp();
    if (id !== pending.id) return null;
    this.pending = null;
    return pending;
  }

  /** Stops waiting for the response. */
  giveUp(): void {
    const { pending } = this;
    this.pending = null;
    if (pending !== null) this.onLost(pending.calls);
  }

  private get patienceMs(): number {
    return 2 * this.parts.options.heartbeatIntervalMs;
  }

  /**
   * Sets the timer for the next probe. One timer serves many batches, because most get their response within a
   * millisecond.
   */
  private probeLater(): void {
    if (this.isTimerSet) return;
    this.isTimerSet = true;
    this.parts.clock.setTimer(() => this.probe(), this.patienceMs);
  }

  private probe(): void {
    const { transport, clock, ids } = this.parts;
    const { pending } = this;
    this.isTimerSet = false;
    if (pending === null) return;
    this.probeLater();
    if (clock.now() - pending.sentAt < this.patienceMs) return;
    pending.probeId ||= ids.next();
    transport.send(pending.leader, { type: 'proposeRequest', id: pending.probeId, term: probeTerm, commands: [] });
  }
}
