import { RaftError } from '../../contracts/errors.js';
import { TimeBudget } from '../../util/time-budget.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** On the leader: tries a migration before its entry is appended. Once that is committed, a throw stops every member. */
export class MigrationTrial {
  /** By part, the applied index at which its migration last failed. */
  readonly #failedAt = new Map<string, number>();
  readonly #budget: TimeBudget;
  readonly #parts: ContextWith<'applied'>;

  constructor(parts: ContextWith<'applied'>) {
    this.#parts = parts;
    this.#budget = new TimeBudget(parts.clock);
  }

  passes(part: string, previousVersion: number, version: number): boolean {
    const { replica, applied, options, clock, logger } = this.#parts;
    const failedAt = this.#failedAt.get(part);
    // Commands are known to break this migration, so none may lie between another trial and the entry.
    const isSettled = applied.current === replica.log.lastIndex;
    if (failedAt !== undefined && (failedAt === applied.current || !isSettled || !this.#budget.hasTime)) return false;
    const startedAt = clock.now();
    const position = { index: replica.log.lastIndex + 1, term: replica.term };
    const times = { clusterTime: replica.leadership!.clusterTime(startedAt), wallTime: clock.wallNow() };
    try {
      options.hooks.tryMigration?.({ ...position, ...times, version, previousVersion }, part);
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
