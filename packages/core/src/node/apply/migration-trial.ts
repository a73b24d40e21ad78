import type { Time } from '../../consensus/state/options.js';
import { RaftError } from '../../contracts/errors.js';
import { TimeBudget } from '../../util/time-budget.js';
import type { ContextWith } from '../shared/shared-parts.js';

/**
 * On the leader: tries a migration before its entry is appended. Once the entry is committed, a migration that throws
 * stops every member.
 */
export class MigrationTrial {
  /**
   * For each state machine, the version whose trial has passed, and until when that result is valid.
   *
   * A slow trial can block the leader until it is deposed, and its migration entry is then lost. If every election led
   * to another trial, no leader would ever commit the entry. So a re-elected leader reuses its result.
   */
  readonly #passed = new Map<string, { readonly version: number; readonly until: number }>();
  /** For each state machine, the applied index at which its migration last failed. */
  readonly #failedAt = new Map<string, number>();
  readonly #budget: TimeBudget;
  readonly #parts: ContextWith<'applied'>;

  constructor(parts: ContextWith<'applied'>) {
    this.#parts = parts;
    this.#budget = new TimeBudget(parts.clock);
  }

  passes(part: string, previousVersion: number, version: number, time: Time): boolean {
    const { replica, applied, options, clock, logger } = this.#parts;
    const passed = this.#passed.get(part);
    if (passed?.version === version && time.now < passed.until) return true;
    const failedAt = this.#failedAt.get(part);
    // A migration that has failed is retried only when every appended command has been applied. A pending command could
    // make it fail again after the trial has passed.
    const isSettled = applied.current === replica.log.lastIndex;
    if (failedAt !== undefined && (failedAt === applied.current || !isSettled || !this.#budget.hasTime)) return false;
    const startedAt = clock.now();
    const position = { index: replica.log.lastIndex + 1, term: replica.term };
    const times = { clusterTime: replica.leadership!.clusterTime(time.now), wallTime: time.wall };
    try {
      options.hooks.tryMigration?.({ ...position, ...times, version, previousVersion }, part);
      // Later commands can break the migration, so the result expires. It lasts 30 times as long as the trial took,
      // which leaves the other members time to run their own trials as leader.
      this.#passed.set(part, { version, until: startedAt + 30 * (clock.now() - startedAt) });
      return true;
    } catch (error) {
      this.#budget.charge(clock.now() - startedAt);
      this.#failedAt.set(part, applied.current);
      if (failedAt !== undefined) return false;
      const stays = previousVersion === 0 ? 'does not start' : `stays at version ${previousVersion}`;
      logger.error(
        { version, err: error },
        `${options.code.describe(part)} ${stays}, because its migration to version ${version} fails: ${RaftError.from(error).message}. Nothing was changed. Correct the state with a command and pause all writes for a moment, or roll every member back and then deploy a corrected migration`,
      );
      return false;
    }
  }
}
