import type { HealthCheck, MemberReport } from '@raft/base';
import type { Autopilot } from '../membership/autopilot.js';
import { unreachedBy } from '../membership/links.js';
import { TestEntry } from '../membership/test-entry.js';
import { isSettled, type MemberFacts } from '../membership/zones.js';
import type { ContextWith } from '../shared/shared-parts.js';

export interface YieldingLeaderParts extends ContextWith<'driver' | 'conditions' | 'peerRpc'> {
  readonly autopilot: Pick<Autopilot, 'hasCaughtUp'>;
  readonly memberFacts: MemberFacts;
  /** Whether no membership change and no transfer is in progress. */
  isIdle(): boolean;
  resign(target: string): Promise<unknown>;
}

const firstWaitMs = 5_000;
const hourMs = 3_600_000;
/** The checks that judge the member itself. Most others are also degraded while a third member is down. */
const ownChecks = ['raft-node', 'storage', 'disk-space', 'event-loop', 'replication-lag', 'state-machine', 'snapshots'];

/**
 * With `yieldLeadership`, the leader transfers leadership to a healthy voter without that option. Each attempt of the
 * last hour doubles the wait before the next, so a member that fails only as the leader gets few chances.
 */
export class YieldingLeader {
  readonly #test: TestEntry;
  /** The term for which `#askAt` was set; 0 while this node has nothing to yield. */
  #term = 0;
  #askAt = 0;
  #attemptedAt: number[] = [];
  /** The voters whose reports of the current round were good, the nearest first. */
  #healthy: string[] = [];

  constructor(private readonly parts: YieldingLeaderParts) {
    this.#test = new TestEntry(parts);
  }

  /** The members that a transfer without a target avoids: none, unless another voter could take over at once. */
  avoided(now: number): string[] {
    const { replica, autopilot, memberFacts } = this.parts;
    const yielding = replica.others().filter((id) => memberFacts.yieldsLeadership(id));
    // A voter with a hung disk responds to heartbeats, and under a light load it trails by only a few entries.
    const keepsUp = (id: string): boolean => autopilot.hasCaughtUp(id, now, 0);
    return yielding.length > 0 && this.#successors(now).some(keepsUp) ? yielding : [];
  }

  /** Called on every tick. */
  poll(now: number): void {
    const { replica, options, isIdle } = this.parts;
    if (!options.yieldLeadership || replica.leadership === null) {
      this.#term = 0;
      return;
    }
    if (this.#term !== replica.term) this.#wait(now);
    if (!isIdle()) return;
    // A transfer holds up all writes until its target has stored the log, and a report may be older than a disk's fault.
    const isTested = (id: string): boolean =>
      this.#test.ageMs(now) < options.electionTimeoutMinMs && this.#test.isStoredBy(id);
    const target = this.#healthy.find((id) => isTested(id) && this.#successors(now).includes(id));
    if (target !== undefined) this.#resign(target, now);
    else if (now >= this.#askAt) this.#askForReports(now);
  }

  #successors(now: number): string[] {
    const { replica, autopilot, memberFacts } = this.parts;
    const mayLead = (id: string): boolean =>
      id !== replica.id && !memberFacts.yieldsLeadership(id) && !memberFacts.isDiskLow(id);
    const isUp = (id: string): boolean => memberFacts.uptimeMsOf(id) > 0 && autopilot.hasCaughtUp(id, now);
    return replica.configuration.voters.filter((id) => mayLead(id) && isUp(id));
  }

  #wait(now: number): void {
    this.#attemptedAt = this.#attemptedAt.filter((at) => now - at < hourMs);
    this.#term = this.parts.replica.term;
    this.#askAt = now + firstWaitMs * 2 ** this.#attemptedAt.length;
    this.#healthy = [];
  }

  #askForReports(now: number): void {
    const { peerRpc, clock } = this.parts;
    const healthy: string[] = [];
    this.#healthy = healthy;
    this.#askAt = now + firstWaitMs;
    for (const id of this.#successors(now).filter((voter) => this.#isSettled(voter, now))) {
      peerRpc.ask(id, 'report', {}, (report: MemberReport | null) => {
        if (this.#healthy !== healthy || report === null || !this.#isFit(report)) return;
        if (healthy.push(id) === 1) this.#test.append(clock.now());
      });
    }
  }

  /** Each attempt of the last hour that came before the voter's last start or break doubles the time that it needs. */
  #isSettled(id: string, now: number): boolean {
    const { memberFacts } = this.parts;
    const steadyMs = memberFacts.steadyMsOf(id);
    return isSettled(
      id,
      memberFacts,
      this.#attemptedAt.filter((at) => now - at < hourMs && now - at > steadyMs).length,
    );
  }

  #isFit({ stats, health, links }: MemberReport): boolean {
    const { replica, clock } = this.parts;
    // Without `syncWrites`, the storage check is always degraded.
    const mustPass = (name: string): boolean => ownChecks.includes(name) && (name !== 'storage' || stats.syncWrites);
    const fails = ({ name, level }: HealthCheck): boolean =>
      level === 'unhealthy' || (level === 'degraded' && mustPass(name));
    // A member that only this leader can reach would be left without a leader.
    const cutsOff = unreachedBy(links, replica, clock.now()).length > 0;
    return stats.state === 'running' && !health.checks.some(fails) && !cutsOff;
  }

  #resign(target: string, now: number): void {
    this.#attemptedAt.push(now);
    this.#wait(now);
    this.parts.logger.info({ target }, 'transferring leadership, because this node has yieldLeadership');
    // A transfer that fails is repeated after the wait.
    this.parts.resign(target).catch(() => {});
  }
}
