import { type EntryContext, RaftError } from '@raft/base';
import { having, type Trials, wholeMachine } from '@raft/base/internal';
import type { Time } from '../../consensus/state/options.js';
import type { TrialResult } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { TrialResults } from './trial-results.js';

export interface MigrationTrialParts extends ContextWith<'applied' | 'peerRpc'> {
  readonly runner: { readonly changedAt: number };
  /** Runs `work` while nothing else uses the state machine. */
  betweenEntries(work: () => Promise<void>): void;
}

/** One migration of the state machine `part`. `previousVersion` is 0 for a part that has not started. */
interface Migration {
  readonly part: string;
  readonly previousVersion: number;
  readonly version: number;
}

/**
 * A successful trial stays valid for this multiple of its duration. It expires because later commands can make the
 * migration fail.
 */
const validFor = 30;
/**
 * A failed trial is repeated only after this multiple of its duration, so that the leader has time to serve requests
 * between trials.
 */
const pauseFor = 20;

/**
 * On the leader: tries a migration before its entry is appended. Once the entry is committed, a migration that throws
 * stops every member.
 */
export class MigrationTrial {
  readonly #parts: MigrationTrialParts;
  readonly #results: TrialResults;
  readonly #onProgress: () => void;
  #isRunning = false;
  /** The migration that `passes` may accept without a time limit, because its trial has only just ended. */
  #justPassed: Migration | null = null;
  /** When this node first wanted to migrate as the leader of `term`. */
  #leading = { term: 0, since: 0 };
  /** For each state machine, the version whose failure was logged. */
  readonly #logged = new Map<string, number>();

  /** `onProgress` is called when `passes` may give another answer. */
  constructor(parts: MigrationTrialParts, onProgress: () => void) {
    this.#parts = parts;
    this.#onProgress = onProgress;
    this.#results = new TrialResults(parts, onProgress);
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Whether the migration's entry may be appended now. If that is unknown, this starts a trial. */
  passes(migration: Migration, time: Time): boolean {
    const { part, previousVersion, version } = migration;
    const { replica } = this.#parts;
    const { tryVersionChange, tryMigration } = this.#trialsOf(part);
    if (tryVersionChange === undefined && tryMigration === undefined) return true;
    if (this.#justPassed?.part === part && this.#justPassed.version === version) return true;
    if (this.#isRunning) return false;
    if (this.#leading.term !== replica.term) this.#leading = { term: replica.term, since: time.now };
    // For a state machine's first version, the other members are not asked for their trials, so that a member that is
    // down cannot delay its start.
    const others = previousVersion === 0 ? [] : this.#results.ofOthers(part, version);
    if (others === null) return false;
    const own = this.#results.own.get(part);
    const known = own?.version === version ? [own, ...others] : [...others];
    const last = known.sort((a, b) => a.endedAt - b.endedAt).at(-1);
    if (last?.error === null && time.now < last.endedAt + validFor * last.durationMs) return true;
    if (last !== undefined && last.error !== null) {
      this.#log(migration, last.error);
      if (!this.#mayRepeat(last, time.now)) return false;
    }
    const entry = {
      index: replica.log.lastIndex + 1,
      term: replica.term,
      clusterTime: replica.leadership!.clusterTime(time.now),
      wallTime: time.wall,
      version,
      previousVersion,
    };
    if (tryVersionChange === undefined) return this.#tryAtOnce(migration, () => tryMigration!(entry, part));
    this.#tryBetweenEntries(migration, entry, tryVersionChange);
    return false;
  }

  #trialsOf(part: string): Trials {
    const { stateMachine, hooks } = this.#parts.options;
    if (part !== wholeMachine) return hooks.parts?.trialsOf?.(part) ?? {};
    return {
      tryVersionChange: having(stateMachine, 'tryVersionChange')?.tryVersionChange.bind(stateMachine),
      tryMigration: hooks.tryMigration?.bind(hooks),
    };
  }

  #mayRepeat(failed: TrialResult, now: number): boolean {
    const { replica, applied, runner } = this.#parts;
    // A command that is appended but not applied could make the migration fail again after the trial has passed.
    if (runner.changedAt <= failed.index || applied.current < replica.log.lastIndex) return false;
    return now >= Math.max(failed.endedAt, this.#leading.since) + pauseFor * failed.durationMs;
  }

  /**
   * Runs a trial synchronously, and returns whether it passed. It works on a copy of the state, so it needs no lock.
   */
  #tryAtOnce(migration: Migration, trial: () => void): boolean {
    const startedAt = this.#parts.clock.now();
    try {
      trial();
      this.#record(migration, startedAt, null);
      return true;
    } catch (error) {
      this.#record(migration, startedAt, { error });
      return false;
    }
  }

  #tryBetweenEntries(
    migration: Migration,
    entry: EntryContext & { readonly previousVersion: number },
    trial: NonNullable<Trials['tryVersionChange']>,
  ): void {
    const { clock, replica, betweenEntries } = this.#parts;
    this.#isRunning = true;
    betweenEntries(async () => {
      const startedAt = clock.now();
      try {
        if (replica.leadership === null) return;
        await trial(entry);
        this.#record(migration, startedAt, null);
        this.#justPassed = migration;
      } catch (error) {
        this.#record(migration, startedAt, { error });
      } finally {
        this.#isRunning = false;
      }
      this.#onProgress();
      this.#justPassed = null;
    });
  }

  #record(migration: Migration, startedAt: number, failure: { readonly error: unknown } | null): void {
    const { clock, applied } = this.#parts;
    const { part, version } = migration;
    const endedAt = clock.now();
    const error = failure && RaftError.from(failure.error).message;
    this.#results.own.set(part, { version, index: applied.current, durationMs: endedAt - startedAt, endedAt, error });
    if (error !== null) this.#log(migration, error, failure?.error);
  }

  #log({ part, previousVersion, version }: Migration, reason: string, err?: unknown): void {
    const { options, logger } = this.#parts;
    if (this.#logged.get(part) === version) return;
    this.#logged.set(part, version);
    const stays = previousVersion === 0 ? 'does not start' : `stays at version ${previousVersion}`;
    logger.error(
      { version, err },
      `${options.code.describe(part)} ${stays}, because its migration to version ${version} fails: ${reason}. Nothing was changed. Correct the state with a command and pause all writes for a moment, or roll every member back and then deploy a corrected migration`,
    );
  }
}
