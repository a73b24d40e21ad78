// biome-ignore-all lint/complexity/noArguments: a surplus argument is rejected, and must not appear in the signatures.
import { RaftError, type ReadOptions } from '@raft/core';
import type { KvEntry, KvRenewedLease } from '@raft/kv';
import { type Kv, prefixOf, thisProcess } from '../keys.js';
import { revokeQuietly } from '../line.js';
import { checkInteger, checkKv, checkTtl, defaultTtlMs, invalid } from '../options.js';
import { checkCallback, rules } from '../rules.js';
import { nextEvent, Scope, sleep } from '../waiting.js';
import { Schedule } from './schedule.js';
import type { CronContext, CronJob, CronOptions, CronRun } from './types.js';

/** A waiting instance compares the schedule with its clock at least this often, because that clock can jump. */
const recheckMs = 60_000;
const retryAfterMs = 500;

/** Runs `job` at each tick of `expression`, on one of the instances that call this with the same name. Runs do not overlap. */
export function cron(
  kv: Kv,
  name: string,
  expression: string,
  job: (context: CronContext) => unknown,
  options: CronOptions = {},
): CronJob {
  checkKv(kv);
  const given = rules.cron.check(options, arguments[5]) ?? {};
  const { timeZone = 'UTC', missed = 'skip', graceMs = 30_000, ttlMs = defaultTtlMs } = given;
  const onError =
    given.onError ?? ((error) => process.emitWarning(`cron job '${name}': ${messageOf(error)}`, 'RaftCronWarning'));
  const prefix = prefixOf('cron', name);
  const schedule = new Schedule(expression, timeZone, name, kv.clock.wallNow());
  if (typeof job !== 'function') throw invalid('the job must be a function: cron(kv, name, expression, job, options)');
  if (!['skip', 'once', 'all'].includes(missed)) throw invalid(`missed must be skip, once or all, not '${missed}'`);
  checkInteger('graceMs', graceMs, 1);
  checkTtl(ttlMs);
  return new Runner(kv, prefix, schedule, job, { missed, graceMs, ttlMs, onError });
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** `tick` is the time up to which ticks are claimed; `running` exists during a run, with its lease; `last` describes it. */
interface State {
  readonly tick?: KvEntry<unknown>;
  readonly running?: KvEntry<unknown>;
  readonly last?: KvEntry<unknown>;
}

class Runner implements CronJob {
  readonly #stopping: Scope;
  readonly #done: Promise<void>;
  /** The last problem with the cluster that was reported, so that a lasting one is reported once. */
  #reported = '';

  constructor(
    private readonly kv: Kv,
    private readonly prefix: string,
    private readonly schedule: Schedule,
    private readonly job: (context: CronContext) => unknown,
    private readonly options: Required<Omit<CronOptions, 'timeZone'>>,
  ) {
    this.#stopping = new Scope(kv.holdings.stopping);
    this.#done = this.#loop(this.#stopping.signal).finally(() => this.#stopping[Symbol.dispose]());
  }

  async lastRun(options?: ReadOptions): Promise<CronRun | null> {
    const { last, running } = await this.#read(rules.lastRun.check(options, arguments[1]));
    const run = (last?.value ?? null) as CronRun | null;
    return run?.state === 'running' && running === undefined ? { ...run, state: 'interrupted' } : run;
  }

  nextTick(): Date {
    rules.nextTick.check(undefined, arguments[0]);
    return new Date(this.schedule.after(this.kv.clock.wallNow()));
  }

  async stop(): Promise<void> {
    checkCallback(rules.stop, arguments[0]);
    this.#stopping.abort(new RaftError('RAFT_STOPPED', 'the cron job was stopped'));
    return this.#done;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #loop(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.#step(signal);
        this.#reported = '';
      } catch (error) {
        const { code } = RaftError.from(error);
        if (signal.aborted || code === 'RAFT_STOPPED') return;
        if (code !== this.#reported && code !== 'RAFT_COMPACTED' && code !== 'RAFT_NOT_STARTED') this.#report(error);
        this.#reported = code;
        await sleep(this.kv.clock, retryAfterMs, signal);
      }
    }
  }

  /** Runs the tick that is due, or waits until something may have changed. */
  async #step(signal: AbortSignal): Promise<void> {
    const { kv, prefix } = this;
    const revision = await kv.revision({ signal });
    const read = { consistency: 'local', minIndex: revision, signal } as const;
    const { tick: claimed, running } = await this.#read(read);
    const now = kv.clock.wallNow();
    if (claimed === undefined) {
      await kv.cas(`${prefix}tick`, { version: 0 }, now, { signal });
      return;
    }
    const { restoredRevision = 0 } = await kv.history(read);
    if (claimed.version < restoredRevision) return this.#skipLostTicks(claimed, now, signal);
    const tick = this.#dueTick(claimed.value as number, now);
    if (tick <= now && running === undefined) return this.#claim(tick, claimed.version, signal);
    using scope = new Scope(signal);
    scope.abortAfter(kv.clock, tick > now ? Math.min(tick - now, recheckMs) : recheckMs, () => null);
    // A watch, unlike a timer, also ends when the node stops.
    await nextEvent(kv, { prefix, from: revision + 1, signal: scope.signal }).catch((error: unknown) => {
      if (!scope.signal.aborted) throw error;
    });
  }

  /** The claims after the backup are gone, so the lost cluster may have run any tick up to now. */
  async #skipLostTicks({ key, value, version }: KvEntry<unknown>, now: number, signal: AbortSignal): Promise<void> {
    const claimed = value as number;
    const { ok } = await this.kv.cas(key, { version }, Math.max(claimed, now), { signal });
    if (!ok || this.options.missed === 'skip' || this.schedule.after(claimed) > now) return;
    const what = `the cluster was restored, and the ticks after ${iso(claimed)} up to ${iso(now)} are skipped, because they may have run`;
    this.#report(invalid(`${what}. To run them nevertheless, set ${key} to ${claimed}`));
  }

  /** The tick to run next; it may be in the future. */
  #dueTick(claimed: number, now: number): number {
    const { schedule } = this;
    const { missed, graceMs } = this.options;
    if (!(claimed <= now + recheckMs)) {
      const what = `ticks are claimed up to ${JSON.stringify(new Date(claimed))}, which is in the future here`;
      throw invalid(
        `${what}. Correct the instances' clocks; to start the schedule again from now, delete ${this.prefix}tick`,
      );
    }
    const first = schedule.after(claimed);
    if (first > now || missed === 'all') return first;
    const latest = schedule.latest(first, now);
    return missed === 'once' || now - latest <= graceMs ? latest : schedule.after(now);
  }

  async #claim(tick: number, version: number, signal: AbortSignal): Promise<void> {
    const { kv, prefix } = this;
    const lease = await kv.grant({ ttlMs: this.options.ttlMs, renew: true, signal });
    try {
      using _running = lease.inUse();
      signal.throwIfAborted();
      const run: CronRun = {
        tick: iso(tick),
        startedAt: iso(kv.clock.wallNow()),
        state: 'running',
        instance: thisProcess(),
      };
      // Not aborted by `stop`: a tick that is claimed must run.
      const { ok, index } = await kv.txn({
        if: [
          { key: `${prefix}tick`, version },
          { key: `${prefix}running`, exists: false },
        ],
        then: [
          { type: 'set', key: `${prefix}tick`, value: tick },
          { type: 'set', key: `${prefix}running`, value: run.instance, lease: lease.id },
          { type: 'set', key: `${prefix}last`, value: run },
        ],
      });
      if (!ok) return;
      // A stop of the node aborts the lease's signal too, but keeps the lease for the run.
      if (!kv.holdings.isGraceful || kv.holdings.hasEnded) lease.signal.throwIfAborted();
      const value = { ...run, ...(await this.#run(tick, lease, signal)), finishedAt: iso(kv.clock.wallNow()) };
      await kv.txn({
        if: [{ key: `${prefix}last`, version: index }],
        then: [
          { type: 'set', key: `${prefix}last`, value },
          { type: 'delete', key: `${prefix}running` },
        ],
      });
    } finally {
      await revokeQuietly(lease);
    }
  }

  async #run(tick: number, lease: KvRenewedLease, stopping: AbortSignal): Promise<Pick<CronRun, 'state' | 'error'>> {
    using scope = new Scope(stopping, lease.signal);
    try {
      await this.job({ tick: new Date(tick), token: tick, signal: scope.signal });
      return { state: 'succeeded' };
    } catch (error) {
      if (!stopping.aborted) this.#report(error);
      return { state: 'failed', error: messageOf(error).slice(0, 1_000) };
    }
  }

  async #read(options: ReadOptions | undefined): Promise<State> {
    const { entries } = await this.kv.range({ prefix: this.prefix }, options);
    return Object.fromEntries(entries.map((entry) => [entry.key.slice(this.prefix.length), entry]));
  }

  #report(error: unknown): void {
    try {
      this.options.onError(error);
    } catch (thrown) {
      process.emitWarning(`the onError of a cron job has thrown: ${messageOf(thrown)}`, 'RaftCronWarning');
    }
  }
}

function iso(time: number): string {
  return new Date(time).toISOString();
}
