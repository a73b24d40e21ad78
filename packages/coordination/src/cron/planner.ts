import type { RaftError, ReadOptions } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { gapInHistory, wereMissed } from '../legacy/cron-past.js';
import { clipped, closed, type Gap, gapAt, maxGaps, opened, toleranceMs } from './gaps.js';
import { inFuture, overrun } from './problems.js';
import { repeatMs } from './reporter.js';
import type { Setup } from './setup.js';
import { iso, type State, type Step, type Stored } from './stored.js';

/** A run, and the writes that claim it. */
export interface Claim {
  readonly kind: 'claim';
  readonly tick: number;
  readonly token: number;
  readonly isManual: boolean;
  readonly steps: readonly Step[];
}

/** The next action of a cron instance. `notice` is reported if the steps are applied. */
export type Plan =
  | Claim
  | { readonly kind: 'write'; readonly steps: readonly Step[]; readonly notice?: RaftError | undefined }
  /**
   * The stored `tick` is ahead of this instance's clock. The steps are applied unless another instance confirms the
   * tick.
   */
  | { readonly kind: 'doubt'; readonly steps: readonly Step[]; readonly notice: RaftError }
  | { readonly kind: 'wait'; readonly until: number };

/** The options with which the schedule's keys were read, for further reads of the same state. */
export type Reading = ReadOptions & { readonly restoredRevision: number };

/** How long a new expression stays the stored one while instances with another expression still claim ticks. */
const rolloutMs = 3_600_000;
/** Ticks that are overdue by more than this indicate an unset clock, so `missed: 'all'` does not catch up on them. */
const longestDelayMs = 5 * 366 * 86_400_000;
const maxCounted = 1_000;

/**
 * Chooses the next action of one cron instance. During a deploy, instances with different expressions each run their
 * own ticks, and share `tick`. The expression that started last is the stored one, until it turns out that only others
 * are still in use.
 */
export class Planner {
  /** The first unclaimed tick, while the stored `tick` is ahead of this instance's clock. */
  standsUntil = -Infinity;
  readonly #startedAt: number;
  /**
   * When this instance's expression came into use; undefined until the instance has compared it with the stored one.
   */
  #since: number | undefined;
  /** The time at which a stored time was first found to be in the future. */
  #noticedAt = Infinity;
  readonly #setup: Setup;

  constructor(setup: Setup) {
    this.#setup = setup;
    this.#startedAt = setup.kv.clock.wallNow();
  }

  async plan(stored: Stored, now: number, reading: Reading): Promise<Plan> {
    const { tick } = stored.entries;
    if (tick === undefined) return this.#begin(stored, now);
    const claimed = stored.number('tick');
    if (claimed === undefined) {
      throw invalidArgument(`${tick.key} is not a time. To start the schedule again, delete ${tick.key}`);
    }
    if (tick.version < reading.restoredRevision) return this.#skipLostTicks(stored, claimed, now);
    const { state } = stored;
    if (state === undefined) return this.#inherit(stored, claimed, now, reading);
    const isOwn = stored.schedule(this.#setup.name, now)?.equals(this.#setup.schedule) === true;
    if (isOwn) this.#since = stored.number('since') ?? 0;
    if (this.#since === undefined) {
      const since = Math.min(this.#startedAt, now);
      return { kind: 'write', steps: this.#store(stored, state, since) };
    }
    const floor = this.#floor([this.#since, stored.resumedAt ?? 0], now);
    const gap = gapAt(state.gaps, now);
    this.standsUntil = -Infinity;
    if (claimed <= now + toleranceMs) {
      this.#setup.reporter.forget('future');
      if (stored.entries.doubt !== undefined) return { kind: 'write', steps: [stored.delete('doubt')] };
    }
    const request = stored.entries.request && stored.entries.running === undefined && this.#manual(stored, state, now);
    if (request) return request;
    if (stored.isPaused) return { kind: 'wait', until: Infinity };
    const place = { stored, state, isOwn, now, floor };
    if (gap?.isOpen) return this.#advance(place, gap);
    return claimed <= now + toleranceMs ? this.#advance(place) : this.#stand(place, gap, reading);
  }

  #begin(stored: Stored, now: number): Plan {
    const state = this.#fresh(stored, now, [{ after: null, before: now }]);
    return { kind: 'write', steps: [stored.set('tick', now), ...this.#store(stored, state, 0)] };
  }

  /**
   * Creates the key `state` for a schedule that only an earlier release has run. That release did not store its cron
   * expression, so overdue ticks are skipped unless it appears to have been the same.
   */
  async #inherit(
    stored: Stored,
    claimed: number,
    now: number,
    { restoredRevision: _, ...read }: Reading,
  ): Promise<Plan> {
    const { kv, schedule, missed, prefix } = this.#setup;
    const isSame = await wereMissed(kv, stored, schedule, now, read);
    const since = isSame ? 0 : Math.min(this.#startedAt, now);
    const steps = this.#store(stored, this.#fresh(stored, claimed, []), since);
    if (isSame || missed === 'skip') return { kind: 'write', steps };
    const what = `the ticks after ${iso(claimed)} up to ${iso(since)} are skipped, because an earlier release may have had another expression`;
    return {
      kind: 'write',
      steps,
      notice: invalidArgument(`${what}. To run them nevertheless, set ${prefix}since to 0`),
    };
  }

  /**
   * Skips to now after a restore. Claims made after the backup are lost, so any of those ticks may already have run.
   */
  #skipLostTicks(stored: Stored, claimed: number, now: number): Plan {
    const { schedule, missed, prefix } = this.#setup;
    const { state } = stored;
    const steps = [stored.set('tick', Math.max(claimed, now)), stored.delete('request')];
    if (state !== undefined) steps.push(stored.set('state', { ...state, gaps: clipped(state.gaps, now) }));
    if (missed === 'skip' || stored.isPaused || schedule.after(claimed) > now) return { kind: 'write', steps };
    const what = `the cluster was restored, and the ticks after ${iso(claimed)} up to ${iso(now)} are skipped, because they may have run`;
    const notice = invalidArgument(`${what}. To run them nevertheless, set ${prefix}tick to ${claimed}`);
    return { kind: 'write', steps, notice };
  }

  #fresh(stored: Stored, claimed: number, gaps: readonly Gap[]): State {
    const { expression, timeZone } = this.#setup.schedule;
    return { expression, timeZone, due: 0, missedTicks: stored.state?.missedTicks ?? 0, claimed, token: claimed, gaps };
  }

  /** The steps that make this instance's expression the stored one. */
  #store(stored: Stored, state: State, since: number, next?: number): Step[] {
    const { schedule } = this.#setup;
    const { expression, timeZone } = schedule;
    const position = state.gaps.find(({ isOpen }) => isOpen)?.after ?? state.claimed;
    const due = next ?? schedule.after(Math.max(position, since));
    return [stored.set('state', { ...state, expression, timeZone, ...this.#dueAt(due) }), stored.set('since', since)];
  }

  #dueAt(due: number): Pick<State, 'due' | 'following'> {
    return { due, following: this.#setup.schedule.list(due, 3) };
  }

  /**
   * The latest of these times. A future time comes from a wrong clock, and is replaced by the time at which it was
   * noticed.
   */
  #floor(times: readonly number[], now: number): number {
    const past = times.filter((time) => time <= now + toleranceMs);
    this.#noticedAt = past.length === times.length ? Infinity : Math.min(this.#noticedAt, now);
    return Math.max(...past, past.length === times.length ? 0 : this.#noticedAt);
  }

  #manual(stored: Stored, state: State, now: number): Claim {
    const token = state.token + 1;
    const steps = [stored.delete('request'), stored.set('state', { ...state, token })];
    return { kind: 'claim', tick: stored.number('request') ?? now, token, isManual: true, steps };
  }

  /**
   * Claims the tick that is due, or waits for the next. With `gap`, it considers only the ticks in that span, which a
   * claim by a fast clock has skipped.
   */
  #advance(place: Place, gap?: Gap): Plan {
    const { stored, state, isOwn, now, floor } = place;
    const { schedule } = this.#setup;
    const position = Math.max(gap?.after ?? state.claimed, floor);
    const first = schedule.after(position);
    const tick = this.#dueTick(first, now);
    if (gap !== undefined && tick >= gap.before) {
      this.standsUntil = schedule.after(state.claimed);
      return { kind: 'wait', until: gap.before };
    }
    const skipped = isOwn ? schedule.list(Math.max(position, state.due - 1), maxCounted, tick).length : 0;
    const counted = { ...state, missedTicks: state.missedTicks + skipped };
    const isRunning = stored.entries.running !== undefined;
    if (tick <= now && !isRunning) return this.#claim({ ...place, state: counted }, tick, gap);
    // `due` may be no tick at all: releases up to 0.10.0 read `Friday` as four days.
    if (isOwn && tick > state.due && (skipped > 0 || state.due <= floor || !schedule.has(state.due))) {
      return { kind: 'write', steps: [stored.set('state', { ...counted, ...this.#dueAt(tick) })] };
    }
    const next = tick > now ? tick : Infinity;
    if (isRunning) return { kind: 'wait', until: Math.min(next, this.#watchRun(stored, first, now)) };
    if (isOwn || state.due <= (gap?.after ?? state.claimed)) return { kind: 'wait', until: next };
    // If no instance claims the stored expression's due tick, that expression is out of use. Replace it, so that its
    // ticks do not count as missed if it is deployed again.
    if (now < state.due + toleranceMs) return { kind: 'wait', until: Math.min(next, state.due + toleranceMs) };
    return { kind: 'write', steps: this.#store(stored, state, this.#since!, tick) };
  }

  /** The tick to run next; it may be in the future. */
  #dueTick(first: number, now: number): number {
    const { schedule, missed, graceMs } = this.#setup;
    if (first > now || (missed === 'all' && now - first <= longestDelayMs)) return first;
    const latest = schedule.latest(first, now);
    return missed !== 'skip' || now - latest <= graceMs ? latest : schedule.after(now);
  }

  #claim({ stored, state, isOwn, now }: Place, tick: number, gap: Gap | undefined): Claim {
    const { schedule } = this.#setup;
    const { claimed } = state;
    const token = Math.max(tick, state.token + 1);
    const hasJumped = tick - claimed > toleranceMs && schedule.after(claimed) < tick;
    const next: State = gap
      ? { ...state, token, gaps: opened(state.gaps, gap, tick) }
      : {
          ...state,
          token,
          claimed: tick,
          gaps: closed(state.gaps, hasJumped ? { after: claimed, before: tick } : undefined),
        };
    const steps: Step[] = gap ? [] : [stored.set('tick', tick)];
    if (isOwn) steps.push(stored.set('state', { ...next, ...this.#dueAt(schedule.after(tick)) }));
    else if (Math.abs(now - (stored.number('since') ?? 0)) < rolloutMs) steps.push(stored.set('state', next));
    else steps.push(...this.#store(stored, next, this.#since!));
    return { kind: 'claim', tick, token, isManual: false, steps };
  }

  /** Reports a run on another instance that has blocked `tick` for `ttlMs`. Returns when to check again. */
  #watchRun(stored: Stored, tick: number, now: number): number {
    const { reporter, ttlMs } = this.#setup;
    const run = stored.run('last');
    const startedAt = Date.parse(run?.startedAt ?? '') || 0;
    const lateAt = Math.max(tick, Math.min(startedAt, now)) + ttlMs;
    if (now < lateAt) return lateAt;
    reporter.remind('overrun', stored.entries.running?.version, now, () =>
      overrun(run?.instance, run?.startedAt, tick),
    );
    return now + repeatMs;
  }

  /**
   * Plans for a stored `tick` that is ahead of this instance's clock. It tries to open the gap that contains the
   * current time (see `gaps.ts`), and otherwise waits.
   */
  async #stand({ stored, state, isOwn, now, floor }: Place, known: Gap | undefined, reading: Reading): Promise<Plan> {
    const { schedule, reporter, prefix } = this.#setup;
    const gap = known ?? (await this.#unrecordedGap(stored, state, now, reading));
    const what = `ticks are claimed up to ${iso(state.claimed)}, which is in the future here`;
    const after = Math.max(gap?.after ?? now, floor);
    const due = schedule.after(after);
    if (gap !== undefined && due < gap.before && stored.entries.running === undefined) {
      const steps = [
        stored.set('state', { ...state, gaps: opened(state.gaps, gap, after), ...(isOwn && this.#dueAt(due)) }),
      ];
      const next = `The schedule continues by this clock, which says ${iso(now)}, and repeats no tick`;
      return { kind: 'doubt', steps, notice: invalidArgument(`${what}, and no instance agrees with that. ${next}`) };
    }
    this.standsUntil = schedule.after(state.claimed);
    reporter.remind('future', 0, now, () => inFuture(state.claimed, prefix));
    const nextGaps = state.gaps.flatMap(({ after }) => (after !== null && after > now + toleranceMs ? [after] : []));
    return { kind: 'wait', until: Math.min(now + repeatMs, state.claimed - toleranceMs, ...nextGaps) };
  }

  /**
   * Searches the past values of the key `tick` for a skipped span that contains `now`. Ignores spans that `state.gaps`
   * lists or may have dropped, because some of their ticks may have run.
   */
  async #unrecordedGap(stored: Stored, { gaps }: State, now: number, reading: Reading): Promise<Gap | undefined> {
    if (gaps.length >= maxGaps) return undefined;
    const gap = await gapInHistory(this.#setup.kv, stored, now, reading);
    return gaps.some(({ before }) => before === gap?.before) ? undefined : gap;
  }
}

interface Place {
  readonly stored: Stored;
  readonly state: State;
  /** Whether the stored cron expression equals this instance's expression. */
  readonly isOwn: boolean;
  readonly now: number;
  /** Ticks at or before this time must not run. */
  readonly floor: number;
}
