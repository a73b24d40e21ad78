import { RaftError, TimeoutError } from '@raft/base';
import { majority } from '../../consensus/state/quorum.js';
import { memberOf } from '../../log/configuration.js';
import { notLeader } from '../loop/error-factories.js';
import { statusOf } from '../loop/failure-detector.js';
import type { DepartureRequest, DepartureResponse } from '../loop/peer-payloads.js';
import type { Autopilot } from './autopilot.js';
import { isAtLimit, newcomersOf, planSwap } from './changes.js';
import type { Membership } from './membership.js';
import { appendTestEntry, storedIndex, type WriteCheckParts } from './write-check.js';
import { bestForVacancy, type MemberFacts } from './zones.js';

export interface DeparturesParts extends WriteCheckParts {
  readonly membership: Pick<Membership, 'change' | 'isIdle'>;
  readonly autopilot: Pick<Autopilot, 'hasCaughtUp'>;
  readonly memberFacts: MemberFacts;
}

interface Decision {
  readonly promote: readonly string[];
  readonly remove: readonly string[];
  /** False if an acknowledgement that is still expected could change the decision. */
  readonly isFinal: boolean;
}

/**
 * Runs on the leader, and handles the members that stop, one at a time. A member that leaves the cluster is removed,
 * and a newcomer (a learner that awaits promotion) is promoted in its place, unless fewer than `minQuorum` voters would
 * remain. If the member stays a voter, a newcomer is promoted only if that preserves a working majority, because a new
 * release that crashes right after its start must not become a voter early. Neither promotion exceeds `maxVoters`,
 * and both prefer the zone with the fewest votes.
 */
export class Departures {
  private readonly queue: DepartureRequest[] = [];
  /**
   * The members that have announced their stop. Each id maps to the boot (the run of its process) that announced it.
   */
  private readonly stopping = new Map<string, string>();

  constructor(private readonly parts: DeparturesParts) {}

  async handle(request: DepartureRequest, timeoutMs: number): Promise<DepartureResponse> {
    const { replica, clock, conditions } = this.parts;
    const deadline = clock.now() + timeoutMs;
    for (const id of this.stopping.keys()) if (!memberOf(replica.configuration, id)) this.stopping.delete(id);
    this.queue.push(request);
    try {
      for (;;) {
        try {
          return await this.attempt(request, deadline);
        } catch (error) {
          // Another change or a transfer may begin between the wait and this change.
          if (!RaftError.from(error).code.endsWith('_IN_PROGRESS') || clock.now() >= deadline) throw error;
        }
      }
    } finally {
      this.queue.splice(this.queue.indexOf(request), 1);
      conditions.poll();
    }
  }

  private async attempt(request: DepartureRequest, deadline: number): Promise<DepartureResponse> {
    const { replica, clock, options, logger, membership } = this.parts;
    const left = (): number => Math.max(1, deadline - clock.now());
    await this.until(() => replica.leadership?.isTransferring === false, left());
    if (this.isMember(request)) this.stopping.set(request.id, this.bootOf(request.id));
    const appended = appendTestEntry(this.parts);
    const hasStored = (id: string): boolean => storedIndex(replica, id) >= appended;
    const waitsUntil = clock.now() + Math.min(options.electionTimeoutMaxMs, left() / 2);
    const isDecided = (): boolean => clock.now() >= waitsUntil || this.decide(request, hasStored).isFinal;
    // The index of the entry that tests the voters. If this request has waited in the queue, the previous configuration
    // change is newer than the no-op, and is used instead.
    const latest = (): number => Math.max(appended, replica.log.configurationIndex);
    let committed = { index: 0, at: 0 };
    await this.until(() => {
      if (committed.index < latest() && replica.commit >= latest()) committed = { index: latest(), at: clock.now() };
      return this.next === request && membership.isIdle && isDecided();
    }, left());
    const { promote, remove } = this.decide(request, hasStored);
    if (promote.length + remove.length > 0) {
      // Reusing `latest()` for the write check saves a disk sync. Do not reuse an entry that committed more than a
      // heartbeat interval ago, because a voter may have died during the wait for a newcomer.
      const isStale = committed.index === latest() && clock.now() - committed.at > options.heartbeatIntervalMs;
      const testIndex = isStale ? undefined : latest();
      await membership.change(planSwap(promote, remove, replica.leadership), left(), {}, { testIndex });
      const what = remove.length > 0 ? 'has left the cluster' : 'is stopping, so a learner was promoted early';
      logger.info({ peer: request.id, promoted: promote }, `a member ${what}`);
    }
    return { isRemoved: !this.isMember(request) };
  }

  private decide(request: DepartureRequest, hasStored: (id: string) => boolean): Decision {
    const { replica, options, autopilot, memberFacts } = this.parts;
    const { configuration, time } = replica;
    const { voters } = configuration;
    // A member that was added to stay a learner is not removed, because it could be promoted when it rejoins,
    // once its log no longer says that it was one.
    const mayVote = voters.includes(request.id) || newcomersOf(configuration).includes(request.id);
    if (!this.isMember(request) || !mayVote) return { promote: [], remove: [], isFinal: true };
    const remove = request.leaves ? [request.id] : [];
    if (!voters.includes(request.id)) return { promote: [], remove, isFinal: true };

    const staysUp = (id: string): boolean =>
      id !== request.id && this.stopping.get(id) !== this.bootOf(id) && statusOf(replica, id, time.now) === 'active';
    const hasRoom = !isAtLimit(voters.length - remove.length, options);
    const newcomers = hasRoom ? newcomersOf(configuration).filter(staysUp) : [];
    const others = voters.filter(staysUp);
    const ready = newcomers.filter((id) => hasStored(id) && autopilot.hasCaughtUp(id, time.now));
    const size = voters.length - remove.length + 1;
    const promote = bestForVacancy(ready, others, size, memberFacts).slice(0, 1);
    // The first acknowledgement usually comes from the leader's own zone, so the choice waits for a better zone. A
    // newcomer that has only just joined may be in one.
    const isBest = bestForVacancy(newcomers, others, size, memberFacts).some((id) => promote.includes(id));
    const knowsZones = memberFacts.zoneOf(request.id) === undefined || newcomers.every(memberFacts.isIntroduced);
    const isChosen = (isBest && knowsZones) || newcomers.length === 0;
    if (request.leaves && voters.length - 1 + promote.length >= Math.max(1, options.minQuorum)) {
      return { promote, remove, isFinal: isChosen };
    }

    const working = others.filter(hasStored).length;
    if (working >= majority(voters.length)) return { promote: [], remove: [], isFinal: isChosen || !request.leaves };
    const isFinal = newcomers.length === 0 || (isChosen && working === others.length);
    return { promote: working + 1 >= majority(voters.length + 1) ? promote : [], remove: [], isFinal };
  }

  /**
   * The request to handle next. The leader's own comes last, so that the other members need not repeat their requests
   * to its successor.
   */
  private get next(): DepartureRequest | undefined {
    return this.queue.find(({ id }) => id !== this.parts.nodeId) ?? this.queue[0];
  }

  /** Whether the sender of the request is still a member. False also if its id now belongs to another incarnation. */
  private isMember({ id, incarnation }: DepartureRequest): boolean {
    const member = memberOf(this.parts.replica.configuration, id);
    return member !== undefined && [incarnation, ''].includes(member.incarnation);
  }

  private bootOf(id: string): string {
    return this.parts.replica.leadership?.progress.get(id)?.life ?? '';
  }

  private until(check: () => boolean, timeoutMs: number): Promise<void> {
    const { replica, conditions } = this.parts;
    const poll = (): boolean => {
      if (replica.leadership === null) throw notLeader(replica);
      return check();
    };
    const late = (): RaftError => new TimeoutError('the leader did not complete its earlier changes in time');
    return conditions.until(poll, late, timeoutMs);
  }
}
