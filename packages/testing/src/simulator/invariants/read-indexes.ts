import type { Message, ReadIndexResponse } from '@raft/core';
import { inspect, type ReplicaView } from '../engine/inspect.js';
import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';

/** The default `maxClockDrift`: a faster follower clock ends its lease promise this much earlier. */
const maxClockDrift = 0.01;

/** The heartbeat rounds observed during one leadership. */
interface Rounds {
  readonly run: SimulatedProcess;
  readonly term: number;
  /** When the first message of each round was sent. */
  readonly begun: Map<number, number>;
  /** The newest round that each follower has answered. */
  readonly answered: Map<string, number>;
  /**
   * The earliest time at which each follower may help elect another leader, counted from when the heartbeat was sent.
   */
  readonly promised: Map<string, number>;
  /** A transfer target was told to campaign. */
  handedOver: boolean;
}

/** When a request arrived, in which term it was sent, and the leader's configuration at its arrival. */
interface Request {
  readonly at: number;
  readonly term: number;
  readonly configuration: Configuration | undefined;
}

type Configuration = ReplicaView['log']['configuration'];

const isQuorum = ({ voters, oldVoters }: Configuration, includes: (id: string) => boolean): boolean =>
  [voters, oldVoters ?? []].every((ids) => ids.length === 0 || 2 * ids.filter(includes).length > ids.length);

/**
 * Checks read indexes. A leader may give one only when it knows the commit index, and a majority has answered a round
 * that began after the request (thesis 6.4). A request of the leader's term counts as its sender's answer.
 */
export class ReadIndexChecker {
  private rounds: Rounds | null = null;
  private readonly asked = new Map<string, Request>();

  constructor(private readonly host: Host) {}

  received(from: string, message: Message): void {
    const { rounds, host } = this;
    if (message.type === 'readIndexRequest') {
      const key = `${from} ${message.id}`;
      const configuration = rounds === null ? undefined : inspect(rounds.run.node)?.replica.log.configuration;
      if (!this.asked.has(key)) this.asked.set(key, { at: host.world.now, term: message.term, configuration });
    } else if (message.type === 'heartbeatResponse' || message.type === 'appendResponse') {
      if (rounds?.term !== message.term) return;
      rounds.answered.set(from, Math.max(message.round, rounds.answered.get(from) ?? 0));
      if (message.type === 'appendResponse') return;
      const promisedMs = message.stickinessMs / (1 + maxClockDrift);
      const until = (rounds.begun.get(message.round) ?? Number.NEGATIVE_INFINITY) + promisedMs;
      rounds.promised.set(from, Math.max(until, rounds.promised.get(from) ?? Number.NEGATIVE_INFINITY));
    }
  }

  sending(run: SimulatedProcess, to: string, message: Message): void {
    // A round may have no heartbeat at all, because an append carries it too.
    const carriesRound = message.type === 'heartbeatRequest' || message.type === 'appendRequest';
    if (carriesRound) this.begun(run, message.term, message.round);
    if (message.type === 'timeoutNowRequest' && this.rounds?.term === message.term) this.rounds.handedOver = true;
    if (message.type === 'readIndexResponse' && message.index > 0) this.answering(run, to, message);
  }

  /** During its lease a leader serves reads locally, so no other node may be leader then (thesis 6.4.1). */
  checkLease(run: SimulatedProcess, { leadership, commit, log, term, leaseUntil }: ReplicaView): void {
    const { host, rounds } = this;
    if (leadership === null || log.configuration.voters.length < 2) return;
    if (leaseUntil <= host.clock.now(host.world.now)) return;
    const fail = (what: string): void => host.world.violate('lease', `${host.id} has a lease, and ${what}`);
    if (commit < leadership.firstIndex) fail('has committed nothing of its own term');
    if (host.world.ledger.newestTerm > term) fail('another node is already leader');
    if (rounds?.run !== run || rounds.term !== term) return;
    if (rounds.handedOver) fail('has told another node to take over');
    const endsAt = host.world.now + leaseUntil - host.clock.now(host.world.now);
    const keeps = (voter: string): boolean => voter === host.id || (rounds.promised.get(voter) ?? 0) >= endsAt - 1;
    if (!isQuorum(log.configuration, keeps)) fail('no majority has granted it');
  }

  private begun(run: SimulatedProcess, term: number, round: number): void {
    // A node holds messages for a peer that it has not identified yet, so a heartbeat can leave in a later term.
    if (term < inspect(run.node)!.replica.term) return;
    if (this.rounds?.run !== run || this.rounds.term !== term) {
      const begun = new Map();
      const answered = new Map();
      const promised = new Map();
      this.rounds = { run, term, begun, answered, promised, handedOver: false };
    }
    if (!this.rounds.begun.has(round)) this.rounds.begun.set(round, this.host.world.now);
  }

  private answering(run: SimulatedProcess, to: string, { id, index }: ReadIndexResponse): void {
    const { host, rounds } = this;
    const asked = this.asked.get(`${to} ${id}`);
    this.asked.delete(`${to} ${id}`);
    const { leadership, commit, log, term } = inspect(run.node)!.replica;
    if (leadership === null || rounds?.run !== run || rounds.term !== term || asked === undefined) return;
    const fail = (what: string): void =>
      host.world.violate('read index', `${host.id} tells ${to} to read at ${index}, and ${what}`);
    if (commit < leadership.firstIndex) fail('has committed nothing of its own term');
    // If the leader and the sender were a quorum when the request arrived, the read was confirmed at that moment. The
    // leader may append a new configuration before the response leaves.
    const isEither = (voter: string): boolean => voter === host.id || voter === to;
    if (asked.term === term && asked.configuration !== undefined && isQuorum(asked.configuration, isEither)) return;
    const confirms = (voter: string): boolean =>
      voter === host.id ||
      (voter === to && asked.term === term) ||
      (rounds.begun.get(rounds.answered.get(voter) ?? 0) ?? -1) >= asked.at;
    if (!isQuorum(log.configuration, confirms)) fail('no majority has confirmed its leadership');
  }
}
