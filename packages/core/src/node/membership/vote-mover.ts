import type { MemberReport } from '@raft/base';
import { crowdedVoters, votesInZoneOf } from '@raft/base/internal';
import type { ContextWith } from '../shared/shared-parts.js';
import type { AutomaticChanges } from './automatic-changes.js';
import type { Autopilot } from './autopilot.js';
import { isAtLimit, newcomersOf, planMoveVote } from './changes.js';
import { unreachedBy } from './links.js';
import { TestEntry } from './test-entry.js';
import type { WriteCheckParts } from './write-check.js';
import { isSettled, type MemberFacts, neediest } from './zones.js';

export interface VoteMoverParts extends WriteCheckParts, ContextWith<'peerRpc'> {
  readonly automaticChanges: Pick<AutomaticChanges, 'attempt'>;
  readonly autopilot: Pick<Autopilot, 'isStable' | 'hasCaughtUp'>;
  readonly memberFacts: MemberFacts;
}

interface Move {
  readonly from: string;
  readonly to: string;
}

const tryEveryMs = 10_000;
const hourMs = 3_600_000;

/**
 * Runs on the leader. While the loss of one zone would end the quorum, it moves a vote from that zone to a waiting
 * learner in a zone with at least two fewer. So each move makes the zones more even, and no move undoes another.
 */
export class VoteMover {
  readonly #test: TestEntry;
  /** Whether the test entry has led to an attempt. Each entry allows one. */
  #isUsed = false;
  /** The learners that have reported, since the test entry, that they reach the voters. */
  #connected = new Set<string>();
  /** The recent moves, with the zone that got the vote. */
  #moves: { readonly zone: string | undefined; readonly at: number }[] = [];

  constructor(private readonly parts: VoteMoverParts) {
    this.#test = new TestEntry(parts);
  }

  /** Called on every tick. */
  poll(now: number): void {
    const { replica, options } = this.parts;
    const { voters, learners } = replica.configuration;
    if (replica.leadership === null || learners.length === 0 || !isAtLimit(voters.length, options)) return;
    const ageMs = this.#test.ageMs(now);
    if (ageMs >= tryEveryMs) {
      if (this.#find(now, this.#fitLearners(now), () => true) === null) return;
      this.#askForLinks(this.#fitLearners(now));
      this.#test.append(now);
      this.#isUsed = false;
    } else if (!this.#isUsed && ageMs < options.electionTimeoutMaxMs) {
      const connected = this.#fitLearners(now).filter((id) => this.#connected.has(id));
      const move = this.#find(now, connected, (id) => this.#test.isStoredBy(id));
      if (move !== null) void this.#attempt(move);
    }
  }

  /** A voter that reaches only the leader could not help to elect the next one. */
  #askForLinks(learners: readonly string[]): void {
    const { replica, peerRpc, clock } = this.parts;
    const connected = new Set<string>();
    this.#connected = connected;
    for (const id of learners) {
      peerRpc.ask(id, 'report', {}, (report: MemberReport | null) => {
        if (report === null) return;
        if (!unreachedBy(report.links, replica, clock.now()).some((other) => replica.isVoter(other))) connected.add(id);
      });
    }
  }

  async #attempt({ from, to }: Move): Promise<void> {
    const { replica, automaticChanges, memberFacts, logger } = this.parts;
    this.#isUsed = true;
    const isDue = (): boolean => [...replica.configuration.voters, to].every((id) => this.#isUp(id, replica.time.now));
    if (!(await automaticChanges.attempt(planMoveVote(from, to, replica.leadership), isDue))) return;
    const zones = { fromZone: memberFacts.zoneOf(from), toZone: memberFacts.zoneOf(to) };
    const at = replica.time.now;
    this.#moves = [...this.#moves.filter((move) => at - move.at < hourMs), { zone: zones.toZone, at }];
    logger.info({ from, to, ...zones }, 'a vote moves to another zone');
  }

  /** A move needs all voters and the learner to be up, and to pass `hasStored`. */
  #find(now: number, learners: readonly string[], hasStored: (id: string) => boolean): Move | null {
    const { replica, memberFacts } = this.parts;
    const { voters } = replica.configuration;
    // The youngest gives way, so that a new release gains no vote from an old one if that can be avoided.
    const [from] = crowdedVoters(voters, memberFacts)
      .filter((id) => id !== replica.id)
      .sort((a, b) => memberFacts.uptimeMsOf(a) - memberFacts.uptimeMsOf(b));
    const works = (id: string): boolean => this.#isUp(id, now) && hasStored(id);
    if (from === undefined || !voters.every(works)) return null;
    const [to] = neediest(learners.filter(works), voters, memberFacts);
    const votesOf = (id: string): number => votesInZoneOf(id, voters, memberFacts);
    return to !== undefined && votesOf(to) + 2 <= votesOf(from) ? { from, to } : null;
  }

  #fitLearners(now: number): string[] {
    const { replica, autopilot, memberFacts } = this.parts;
    return newcomersOf(replica.configuration).filter((id) => {
      // Moves count by zone, because a replaced instance has a new id. One repetition is normal: a start, then an outage.
      const earlier = this.#moves.filter(({ zone, at }) => zone === memberFacts.zoneOf(id) && now - at < hourMs);
      const doublings = Math.max(0, earlier.length - 1);
      return isSettled(id, memberFacts, doublings) && autopilot.isStable(id, now) && !memberFacts.isDiskLow(id);
    });
  }

  #isUp(id: string, now: number): boolean {
    return id === this.parts.replica.id || this.parts.autopilot.hasCaughtUp(id, now);
  }
}
