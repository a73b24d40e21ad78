import type { Configuration } from '@raft/base';
import { silenceOf, statusOf } from '../loop/failure-detector.js';
import type { IndexTimes } from '../telemetry/index-times.js';
import type { AutomaticChanges } from './automatic-changes.js';
import { isAtLimit, newcomersOf, type Plan, planPromote, planRemove } from './changes.js';
import { Vacancies, type VacanciesParts } from './vacancies.js';

export interface AutopilotParts extends VacanciesParts {
  readonly automaticChanges: Pick<AutomaticChanges, 'attempt'>;
  /** When the leader's log reached each index. */
  readonly logTimes: Pick<IndexTimes, 'at'>;
}

/** Runs on the leader: promotes learners, and removes dead members if `deadServerCleanup` is on. */
export class Autopilot {
  /** Since when each learner has been continuously healthy. */
  private healthySince = new Map<string, number>();

  private readonly expedited = new Set<string>();

  private readonly vacancies: Vacancies;

  constructor(private readonly parts: AutopilotParts) {
    this.vacancies = new Vacancies(parts);
  }

  /**
   * On the leader, promotes one learner that has caught up, or else removes one dead member if that is enabled. Called
   * on every tick.
   */
  poll(now: number): void {
    const { replica, options } = this.parts;
    const hasWork = replica.configuration.learners.length + this.expedited.size > 0 || options.deadServerCleanup;
    if (replica.leadership === null || !hasWork) {
      this.healthySince.clear();
      return;
    }
    this.trackLearners(replica.configuration, now);
    const isFull = isAtLimit(replica.configuration.voters.length, options);
    const waiting = isFull ? [] : newcomersOf(replica.configuration).filter((id) => this.healthySince.has(id));
    const ready = waiting.filter((id) => this.isStable(id, now));
    // Attempt all promotions at once. The first whose voters pass the write check begins, so a learner with a hung disk
    // delays no other learner.
    for (const id of this.vacancies.candidates(ready, waiting, now)) {
      const isDue = (): boolean => this.hasCaughtUp(id, replica.time.now);
      void this.change(planPromote([id], replica.leadership), isDue, id, 'is promoted to voter');
    }
    if (options.deadServerCleanup) this.removeDead(now);
  }

  /** Whether a learner has been healthy for long enough to be promoted. */
  isStable(id: string, now: number): boolean {
    const since = this.healthySince.get(id);
    return since !== undefined && (this.expedited.has(id) || now - since >= this.parts.options.stabilizationTimeMs);
  }

  /**
   * Lets a learner that was restored from this cluster's backup be promoted without the stabilization time. A restored
   * cluster starts with one voter, so it has no redundancy until then.
   */
  expedite(id: string): void {
    this.expedited.add(id);
  }

  isExpedited(id: string): boolean {
    return this.expedited.has(id);
  }

  private trackLearners({ learners }: Configuration, now: number): void {
    for (const id of this.expedited) if (this.parts.replica.isVoter(id)) this.expedited.delete(id);
    const healthy = learners.filter((id) => this.hasCaughtUp(id, now));
    this.healthySince = new Map(healthy.map((id) => [id, this.healthySince.get(id) ?? now]));
  }

  /**
   * Whether the learner responds to heartbeats in time, and is within `maxTrailingEntries` of where the leader's log
   * ended one heartbeat interval and two round trips ago.
   */
  hasCaughtUp(id: string, now: number, maxTrailingEntries = this.parts.options.maxTrailingEntries): boolean {
    const { replica, options, logTimes } = this.parts;
    const progress = replica.leadership?.progress.get(id);
    if (progress === undefined || progress.match === 0) return false;
    // A learner must have the entry that added it. Before that, its log may list its id with an earlier incarnation,
    // and it would not vote.
    if (!this.healthySince.has(id) && progress.match < replica.log.configurationIndex) return false;
    const { heartbeatIntervalMs, lastContactThresholdMs } = options;
    if (now - progress.lastContact > heartbeatIntervalMs + lastContactThresholdMs) return false;
    // An entry can wait one round trip for room in the window, and its acknowledgement takes another. The allowance is
    // capped, because on a link that is too slow for the load, even the quickest round trip can be long.
    const distanceMs = Math.min(2 * (progress.roundTripMs ?? 0), options.electionTimeoutMinMs / 2);
    return progress.match + maxTrailingEntries >= logTimes.at(now - heartbeatIntervalMs - distanceMs);
  }

  /**
   * Removes one failed member. This is safe: the change needs a majority of the old voters and of the new ones.
   */
  private removeDead(now: number): void {
    const { replica, options } = this.parts;
    const { voters } = replica.configuration;
    const dead = replica.others().find((id) => {
      if (statusOf(replica, id, now) !== 'failed' || silenceOf(replica, id, now)! < options.autoRemoveAfterMs) {
        return false;
      }
      return !voters.includes(id) || voters.length > Math.max(1, options.minQuorum);
    });
    if (dead === undefined) return;
    const isDue = (): boolean => statusOf(replica, dead, replica.time.now) === 'failed';
    void this.change(planRemove([dead]), isDue, dead, 'is removed, because it has failed');
  }

  /** If the change is rejected, for example during another one, the next poll retries it. */
  private async change(plan: Plan, isDue: () => boolean, peer: string, what: string): Promise<void> {
    if (!(await this.parts.automaticChanges.attempt(plan, isDue))) return;
    // The member may be a learner again before the next poll, with other storage.
    this.healthySince.delete(peer);
    this.parts.logger.info({ peer }, `a member ${what}`);
  }
}
