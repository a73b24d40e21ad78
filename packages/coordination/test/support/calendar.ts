import { KvClient } from '@raft/kv';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { Schedule } from '../../src/calendar/schedule.ts';
import { cron } from '../../src/index.ts';

/** One member with few timers, so that a long virtual time costs little. */
export const alone = () =>
  KvCluster.start(['a'], { heartbeatIntervalMs: 10_000, electionTimeoutMinMs: 50_000, electionTimeoutMaxMs: 100_000 });

/** A client of the node `id` that counts as an instance of its own, as that of another process does. */
export function instanceKv(cluster, id = 'a', ownClock = clock) {
  const node = cluster.connection(id);
  const methods = ['apply', 'applyMany', 'read', 'watch'].map((name) => [name, (...args) => node[name](...args)]);
  return new KvClient(Object.fromEntries(methods), { clock: ownClock });
}

export const keyOf = (part) => `_coordination/cron/job/${part}`;

/**
 * A machine whose date can be set, and on which instances of the schedule `job` run. Times are in 2027 unless they have
 * a year.
 */
export class Machine {
  readonly ticks = [];
  readonly tokens = [];
  readonly errors = [];
  readonly kv;
  readonly #cluster;
  #offsetMs = 0;
  readonly #waits = new Set();

  constructor(cluster, date) {
    this.#cluster = cluster;
    this.#setDate(date);
    const setTimer = (callback, delayMs) => {
      const cancel = () => void (this.#waits.delete(fire) && timer.cancel());
      const fire = () => [cancel(), callback()];
      const timer = clock.setTimer(fire, delayMs);
      this.#waits.add(fire);
      return { cancel };
    };
    const wallNow = () => clock.wallNow() + this.#offsetMs;
    this.kv = new KvClient(cluster.connection('a'), { clock: { now: () => clock.now(), wallNow, setTimer } });
  }

  async start(expression, options = {}, job = this.#record) {
    const started = cron(instanceKv(this.#cluster, 'a', this.kv.clock), 'job', expression, job, {
      onError: (error) => this.errors.push(error.message),
      ...options,
    });
    await after(10);
    return started;
  }

  /** Sets the date, and lets the instances notice it and act. Call it only between runs. */
  async set(...dates) {
    for (const date of dates) await Machine.set([this], date);
  }

  static async set(machines, date) {
    for (const machine of machines) machine.#setDate(date);
    for (const machine of machines) for (const fire of [...machine.#waits]) fire();
    await after(1_100);
  }

  /** Claims the latest tick that is due as an instance of release 0.1.0 does, which knows no other keys. */
  async actAsRelease(expression) {
    const { kv } = this;
    const now = kv.clock.wallNow();
    const claimed = await kv.get(keyOf('tick'));
    if (claimed === null) return kv.set(keyOf('tick'), now);
    const schedule = new Schedule(expression, 'UTC', 'job', now);
    if (schedule.after(claimed.value) > now) return;
    const tick = schedule.latest(schedule.after(claimed.value), now);
    const last = { tick: new Date(tick).toISOString(), state: 'succeeded' };
    const { ok } = await kv.txn({
      if: [
        { key: keyOf('tick'), version: claimed.version },
        { key: keyOf('running'), exists: false },
      ],
      then: [
        { type: 'set', key: keyOf('tick'), value: tick },
        { type: 'set', key: keyOf('last'), value: last },
      ],
    });
    if (ok) this.#record({ tick: new Date(tick), token: tick });
  }

  readonly #record = ({ tick, token }) => {
    this.ticks.push(short(tick));
    this.tokens.push(token);
  };

  #setDate(date) {
    this.#offsetMs = Date.parse(`${/^\d{4}/.test(date) ? '' : '2027-'}${date}Z`) - clock.wallNow();
  }
}

export const short = (date) => new Date(date).toISOString().slice(0, 16).replace('2027-', '');
