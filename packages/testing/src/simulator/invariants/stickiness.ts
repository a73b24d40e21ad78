import type { Message, VoteRequest } from '@raft/core';
import { inspect, type ReplicaView } from '../engine/inspect.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';

/**
 * Leader stickiness, which leases depend on (thesis 6.4.1). After answering a heartbeat, a follower neither campaigns
 * nor votes for the time that it stated, unless the leader asked for the election.
 */
export class StickinessChecker {
  private run: SimulatedProcess | null = null;
  /** By the machine's own clock. */
  private until = Number.NEGATIVE_INFINITY;

  constructor(private readonly host: Host) {}

  /** Called after a message was delivered. `before` is the previous end of the stickiness period. */
  received(run: SimulatedProcess, from: string, message: Message, before: Pick<ReplicaView, 'term' | 'vote'>): void {
    if (message.type !== 'heartbeatRequest' && message.type !== 'voteRequest') return;
    if (message.type === 'heartbeatRequest' && message.waivesLease === true) return;
    const replica = inspect(run.node)?.replica;
    if (replica === undefined || replica.term !== message.term) return;
    if (message.type === 'heartbeatRequest') this.promised(run, from, replica);
    else if (!message.preVote && !message.transfer && replica.vote === from && !hasVoted(before, from, message.term)) {
      this.check(run, `votes for ${from} in term ${message.term}`);
    }
  }

  sending(run: SimulatedProcess, { preVote, transfer, term }: VoteRequest): void {
    if (transfer) return;
    const replica = inspect(run.node)?.replica;
    // A node that already follows this term's leader still sends the requests that waited for its disk.
    const campaigns = preVote || (replica?.role === 'candidate' && replica.term === term);
    if (campaigns) this.check(run, `campaigns in term ${term}`);
  }

  /** The node is leader in a later term, so its previous leader has transferred leadership or lost its lease. */
  leads(): void {
    this.until = Number.NEGATIVE_INFINITY;
  }

  private promised(
    run: SimulatedProcess,
    leader: string,
    { leader: followed, leaderHeardAt, options }: ReplicaView,
  ): void {
    // Messages from an earlier boot of the leader are ignored and get no response.
    if (followed !== leader || leaderHeardAt !== this.now) return;
    const stickinessMs = Math.min(options.leaderStickinessMs, options.promisedStickinessMs);
    this.until = Math.max(this.run === run ? this.until : Number.NEGATIVE_INFINITY, this.now + stickinessMs);
    this.run = run;
  }

  private check(run: SimulatedProcess, what: string): void {
    const left = this.until - this.now;
    if (this.run !== run || left < 1) return;
    this.host.world.violate('leaders are kept', `${this.host.id} ${what}, ${Math.round(left)} ms too early`);
  }

  private get now(): number {
    return this.host.clock.now(this.host.world.now);
  }
}

function hasVoted({ term, vote }: Pick<ReplicaView, 'term' | 'vote'>, candidate: string, inTerm: number): boolean {
  return term === inTerm && vote === candidate;
}
