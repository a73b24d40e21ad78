import type { Message, VoteRequest } from '@raft/core';
import { inspect, type ReplicaView } from '../engine/inspect.js';
import type { Host } from '../model.js';
import type { Run } from '../run.js';

/**
 * By answering a heartbeat a follower promises for how long it helps nobody else to lead, and leases rest on that (thesis
 * 6.4.1): until then it neither stands for election nor votes, unless the leader itself has asked for the election.
 */
export class StickinessWatch {
  private run: Run | null = null;
  /** By the machine's own clock. */
  private until = Number.NEGATIVE_INFINITY;

  constructor(private readonly host: Host) {}

  /** The node has just been given a message; `before` is what it had promised until then. */
  received(run: Run, from: string, message: Message, before: Pick<ReplicaView, 'term' | 'vote'>): void {
    if (message.type !== 'heartbeatRequest' && message.type !== 'voteRequest') return;
    const replica = inspect(run.node)?.replica;
    if (replica === undefined || replica.term !== message.term) return;
    if (message.type === 'heartbeatRequest') this.promised(run, from, replica);
    else if (!message.preVote && !message.transfer && replica.vote === from && !hasVoted(before, from, message.term))
      this.check(run, `votes for ${from} in term ${message.term}`);
  }

  sending(run: Run, { preVote, transfer, term }: VoteRequest): void {
    if (transfer) return;
    const replica = inspect(run.node)?.replica;
    // One that follows a leader of the term already still sends what had to wait for its disk.
    const stands = preVote || (replica?.role === 'candidate' && replica.term === term);
    if (stands) this.check(run, `stands for election in term ${term}`);
  }

  /** It leads, in a later term: whom it followed before has handed over, or lost its lease. */
  leads(): void {
    this.until = Number.NEGATIVE_INFINITY;
  }

  private promised(run: Run, leader: string, { leader: followed, leaderHeardAt, options }: ReplicaView): void {
    // What an earlier life of the leader still says is not heard, and gets no answer.
    if (followed !== leader || leaderHeardAt !== this.now) return;
    const stickinessMs = Math.min(options.leaderStickinessMs, options.promisedStickinessMs);
    this.until = Math.max(this.run === run ? this.until : Number.NEGATIVE_INFINITY, this.now + stickinessMs);
    this.run = run;
  }

  private check(run: Run, what: string): void {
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
