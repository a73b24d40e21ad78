import type { RaftTuning } from '../../api/tuning.js';
import type { Replica } from '../../consensus/replica.js';
import type { Configuration } from '../../contracts/configuration.js';
import type { Logger } from '../../contracts/logger.js';
import type { Driver } from '../loop/driver.js';
import { silenceOf, statusOf } from '../loop/failure-detector.js';
import type { IndexTimes } from '../telemetry/index-times.js';
import { type Plan, planPromote, planRemove } from './changes.js';

type Options = Pick<
  RaftTuning,
  | 'heartbeatIntervalMs'
  | 'stabilizationTimeMs'
  | 'maxTrailingEntries'
  | 'lastContactThresholdMs'
  | 'deadServerCleanup'
  | 'autoRemoveAfterMs'
  | 'minQuorum'
> & { readonly logger: Logger };

export interface AutopilotParts {
  readonly replica: Replica;
  readonly driver: Pick<Driver, 'time' | 'input'>;
  readonly options: Options;
  /** When the leader's log reached which entry. */
  readonly logTimes: Pick<IndexTimes, 'at'>;
}

/** Looks after the members while this node leads: gives learners their votes, and removes the dead where that is wanted. */
export class Autopilot {
  /** Since when each learner has been healthy without a break. */
  private healthySince = new Map<string, number>();

  private readonly expedited = new Set<string>();

  constructor(private readonly parts: AutopilotParts) {}

  /** Called now and then. */
  look(now: number): void {
    const { replica, options } = this.parts;
    if (replica.leadership === null) {
      this.healthySince.clear();
      return;
    }
    this.watchLearners(replica.configuration, now);
    const { members, learners } = replica.configuration;
    const ready = members.find(
      ({ id, promote }) => promote === true && learners.includes(id) && this.isStable(id, now),
    );
    if (ready !== undefined) this.change(planPromote([ready.id], replica.leadership), ready.id, 'is promoted to voter');
    else if (options.deadServerCleanup) this.removeDead(now);
  }

  /** Whether a learner has been healthy for long enough to be counted on. */
  isStable(id: string, now: number): boolean {
    const since = this.healthySince.get(id);
    return since !== undefined && (this.expedited.has(id) || now - since >= this.parts.options.stabilizationTimeMs);
  }

  /** The node was restored with this cluster, which has no redundancy until it votes: it waits for no stabilization. */
  expedite(id: string): void {
    this.expedited.add(id);
  }

  private watchLearners({ learners }: Configuration, now: number): void {
    for (const id of this.expedited) if (this.parts.replica.isVoter(id)) this.expedited.delete(id);
    const healthy = learners.filter((id) => this.hasCaughtUp(id, now));
    this.healthySince = new Map(healthy.map((id) => [id, this.healthySince.get(id) ?? now]));
  }

  /** It answers heartbeats in time, and has what the leader had a heartbeat ago, but for a few entries. */
  hasCaughtUp(id: string, now: number): boolean {
    const { replica, options, logTimes } = this.parts;
    const progress = replica.leadership?.progress.get(id);
    if (progress === undefined || progress.match === 0) return false;
    // Until it has the entry that added it, its log may name it with an earlier incarnation, and then it does not vote.
    if (!this.healthySince.has(id) && progress.match < replica.log.configurationIndex) return false;
    const { heartbeatIntervalMs, lastContactThresholdMs, maxTrailingEntries } = options;
    if (now - progress.lastContact > heartbeatIntervalMs + lastContactThresholdMs) return false;
    return progress.match + maxTrailingEntries >= logTimes.at(now - heartbeatIntervalMs);
  }

  /**
   * Removes one member that has failed. Fewer voters are never less safe: nothing is committed without a majority of the
   * old ones, and consensus refuses to leave fewer than a majority of the new ones active.
   */
  private removeDead(now: number): void {
    const { replica, options } = this.parts;
    const { voters } = replica.configuration;
    const dead = replica.others().find((id) => {
      if (statusOf(replica, id, now) !== 'failed' || silenceOf(replica, id, now)! < options.autoRemoveAfterMs)
        return false;
      return !voters.includes(id) || voters.length > Math.max(1, options.minQuorum);
    });
    if (dead !== undefined) this.change(planRemove([dead]), dead, 'is removed, because it has failed');
  }

  /** Refused, it is tried again the next time: another change may be under way. */
  private change(plan: Plan, peer: string, what: string): void {
    const { replica, driver, options } = this.parts;
    const target = plan(replica.configuration);
    if (target === null) return;
    driver.input(() => {
      if (replica.changeMembership(target, driver.time()).accepted) options.logger.info({ peer }, `a member ${what}`);
    });
  }
}
