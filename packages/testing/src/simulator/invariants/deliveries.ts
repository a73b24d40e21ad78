import type { AppendRequest, Message, VoteRequest } from '@raft/core';
import { blockOf } from '../disk/records.js';
import { inspect, type ReplicaView } from '../engine/inspect.js';
import { missingOf } from '../fault-budget.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';
import { ReadIndexChecker } from './read-indexes.js';
import { StickinessChecker } from './stickiness.js';

/** Compares a node before and after each message, to check what the message may change and how it may be answered. */
export class DeliveryChecker {
  /** By term, the candidates whose log was up to date in at least one request that this node could evaluate. */
  private readonly eligible = new Map<number, Set<string>>();
  private readonly stickiness: StickinessChecker;
  /** The run in which each request id was used. */
  private readonly questions = new Map<number, SimulatedProcess>();
  readonly reads: ReadIndexChecker;

  constructor(private readonly host: Host) {
    this.stickiness = new StickinessChecker(host);
    this.reads = new ReadIndexChecker(host);
  }

  receiving(run: SimulatedProcess, from: string, message: Message, deliver: () => void): void {
    const { term, vote } = inspect(run.node)?.replica ?? { term: 0, vote: null };
    this.reads.received(from, message);
    this.deliver(run, from, message, deliver);
    this.stickiness.received(run, from, message, { term, vote });
  }

  sending(run: SimulatedProcess, to: string, message: Message): void {
    this.reads.sending(run, to, message);
    if (message.type === 'voteRequest') this.stickiness.sending(run, message);
    if (message.type === 'heartbeatRequest') this.stickiness.leads();
    if (message.type === 'readIndexRequest' || message.type === 'proposeRequest') this.asking(run, message.id);
  }

  /** A response to an earlier boot must not be mistaken for one to this boot. */
  private asking(run: SimulatedProcess, id: number): void {
    const before = this.questions.get(id);
    this.questions.set(id, run);
    if (before !== undefined && before !== run) this.violate('questions differ', `reuses request id ${id}`);
  }

  private deliver(run: SimulatedProcess, from: string, message: Message, deliver: () => void): void {
    if (message.type === 'appendRequest') this.appending(run, message, deliver);
    else if (message.type !== 'voteRequest') deliver();
    else if (message.preVote) this.askedBefore(run, deliver);
    else {
      this.asked(inspect(run.node)?.replica, from, message);
      deliver();
    }
  }

  /** A vote goes only to a candidate whose log ends no earlier than the voter's own (§5.4.1). */
  granted(term: number, candidate: string): void {
    if (this.eligible.get(term)?.has(candidate) === true) return;
    this.violate('complete logs only', `votes for ${candidate} in term ${term}, whose log is behind its own`);
  }

  private asked(replica: ReplicaView | undefined, candidate: string, { term, lastIndex, lastTerm }: VoteRequest): void {
    if (replica !== undefined) {
      // A node with a corrupt log does not vote.
      if (missingOf(this.host, replica.log) !== null) return;
      const own = replica.log;
      if (lastTerm < own.lastTerm || (lastTerm === own.lastTerm && lastIndex < own.lastIndex)) return;
    }
    const eligible = this.eligible.get(term) ?? new Set();
    this.eligible.set(term, eligible.add(candidate));
  }

  /** A pre-vote request changes nothing (thesis 9.6). */
  private askedBefore(run: SimulatedProcess, deliver: () => void): void {
    const before = inspect(run.node)?.replica;
    const { term, vote } = before ?? { term: 0, vote: null };
    deliver();
    const after = inspect(run.node)?.replica;
    if (after === undefined || (after.term === term && after.vote === vote)) return;
    this.violate('pre-vote changes nothing', `went from term ${term} to ${after.term}`);
  }

  /** A follower commits no further than the entries that this append has matched (§5.3). */
  private appending(run: SimulatedProcess, { commit, prevIndex, blocks }: AppendRequest, deliver: () => void): void {
    const before = inspect(run.node)?.replica.commit;
    deliver();
    const after = inspect(run.node)?.replica.commit;
    if (before === undefined || after === undefined || after === before) return;
    const compared = blocks.length === 0 ? prevIndex : blockOf(blocks.at(-1)!.bytes).last;
    if (after <= Math.min(commit, compared)) return;
    this.violate('compared before committed', `commits ${after} by an append that ends at ${compared}`);
  }

  private violate(invariant: string, what: string): void {
    this.host.world.violate(invariant, `${this.host.id} ${what}`);
  }
}
