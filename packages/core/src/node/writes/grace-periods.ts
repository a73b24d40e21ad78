import type { NodeContext } from '../context/context.js';
import type { AppendedProposals } from './appended-proposals.js';
import { urgentReserve } from './flow-control.js';
import type { Lanes } from './lanes.js';

/** An appended or a forwarded batch. */
interface Awaited {
  giveUpAt: number;
}

function isUntimed({ giveUpAt }: Awaited): boolean {
  return giveUpAt === Number.POSITIVE_INFINITY;
}

/**
 * Decides how long to wait for the batches of a leader that is gone. Its appended commands may still commit, and a
 * former leader still responds. The batches of the current leader are awaited for as long as it is the leader.
 */
export class GracePeriods<R> {
  constructor(
    private readonly parts: NodeContext,
    private readonly lanes: Lanes<R>,
    private readonly logged: AppendedProposals<R>,
  ) {}

  /** The leader has changed, or is unknown. */
  leaderChanged(leader: string | null, term: number): void {
    const isCurrent = (batch: { readonly term: number }): boolean => leader !== null && batch.term === term;
    const { batches } = this.logged;
    for (const batch of batches) if (isCurrent(batch)) batch.giveUpAt = Number.POSITIVE_INFINITY;
    this.#start([...batches, ...this.lanes.forwarded].filter((batch) => isUntimed(batch) && !isCurrent(batch)));
  }

  /** Messages to the peer were lost, possibly including forwarded commands. */
  unreachable(peer: string): void {
    const batches = this.lanes.forwarded.filter(({ leader }) => leader === peer);
    for (const batch of batches) batch.mayBeLost = true;
    this.#start(batches.filter(isUntimed));
  }

  /** The leader of `term` has accepted a batch. That leader may have been replaced without knowing it. */
  accepted(term: number): void {
    const current = this.parts.replica.term;
    if (term < current) this.#start(this.logged.batches.filter((batch) => batch.term < current));
  }

  /** Whether a forwarded batch still awaits the response of a leader before `term`. */
  awaitsLeaderBefore(term: number): boolean {
    const { ordinary, urgent } = this.lanes;
    return (ordinary.forwarder.pending?.term ?? term) < term || (urgent.forwarder.pending?.term ?? term) < term;
  }

  /**
   * An entry of `term` was applied, so a former leader's response will come shortly or never. A batch waits briefly for
   * that response only if it has a command that cannot safely be sent again.
   */
  applied(term: number): void {
    if (!this.awaitsLeaderBefore(term)) return;
    for (const batch of this.lanes.forwarded.filter((forwarded) => forwarded.term < term)) {
      const waits = !batch.mayBeLost && batch.calls.some((call) => !call.settled && !call.isRepeatableIn(batch.term));
      this.#start([batch], waits ? 2 * this.parts.options.heartbeatIntervalMs : 0);
    }
  }

  /** Starts a grace period for the batches, unless they have one that ends sooner. */
  #start(batches: readonly Awaited[], graceMs = 2 * this.parts.options.electionTimeoutMaxMs): void {
    const { clock } = this.parts;
    const giveUpAt = clock.now() + graceMs;
    const later = batches.filter((batch) => batch.giveUpAt > giveUpAt);
    if (later.length === 0) return;
    for (const batch of later) batch.giveUpAt = giveUpAt;
    clock.setTimer(() => this.#giveUp(), graceMs);
  }

  #giveUp(): void {
    const { clock, options, replica } = this.parts;
    const now = clock.now();
    for (const { forwarder } of this.lanes.both) {
      if (forwarder.pending !== null && forwarder.pending.giveUpAt <= now) forwarder.giveUp();
    }
    const lost = this.logged.giveUp(now, replica.term, options.maxPendingProposals * urgentReserve);
    if (lost.length > 0) this.lanes.loseAll(lost);
    else this.lanes.resume();
  }
}
