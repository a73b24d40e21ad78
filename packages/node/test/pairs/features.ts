import { once } from 'node:events';
import { promisify } from 'node:util';
import { cron, elect, lock, queue, rateLimit, readWriteLock, semaphore, withLock } from '@raft/coordination';
import type { KvClient } from '@raft/kv';
import { expect } from 'vitest';
import { RaftSessionStore } from '../../../adapters/src/express-session.ts';
import { sleep, type World } from './world.ts';

interface Feature {
  /** Uses the feature. Returns a function that finds the outcome after the event, given the map of a new process. */
  use(kv: KvClient, world: World): Promise<(other: KvClient) => Promise<string>>;
  /** The expected outcome, by event. */
  outcomes: { usually: string } & Record<string, string>;
}

/** The duration of every TTL, delay, window and lease. */
const spanMs = 20_000;
const lease = { ttlMs: spanMs };

/** For something that has just begun, and should end after `spanMs` of wall-clock time. */
function timed(isOver: (other: KvClient) => Promise<boolean>, slackMs = 0) {
  const dueAt = Date.now() + spanMs;
  return async (other: KvClient) => {
    await sleep(dueAt - 200 - Date.now());
    if (Date.now() < dueAt && (await isOver(other))) return 'early';
    await sleep(2_000 + slackMs);
    return (await isOver(other)) ? 'on time' : 'late';
  };
}

async function orNull(waiting: Promise<unknown>) {
  return waiting.catch((error) => (error.code === 'RAFT_TIMEOUT' ? null : Promise.reject(error)));
}

/** Whether, and how soon, another process gets what the first one had. */
async function succession(acquire) {
  const since = Date.now();
  const next = await orNull(acquire({ timeoutMs: 1.5 * spanMs }));
  if (next === null) return { outcome: 'kept' };
  return { outcome: Date.now() - since < 2_000 ? 'freed' : 'expires', next };
}

const leased = {
  usually: 'kept',
  'graceful stop': 'expires',
  kill: 'expires',
  'long outage': 'expires',
  restore: 'freed',
};

/** A lock that its holder does not release. */
function exclusive(acquire, contend = acquire): Feature {
  return {
    outcomes: leased,
    async use(kv) {
      const held = await acquire(kv, lease);
      return async (other) => {
        const { outcome, next } = await succession((wait) => contend(other, wait));
        const guarded = await other.txn({ if: [held.guard], then: [] });
        expect(guarded.ok).toBe(outcome === 'kept');
        expect(held.isHeld()).toBe(outcome === 'kept');
        if (next !== undefined) expect(next.token).toBeGreaterThan(held.token);
        return outcome;
      };
    },
  };
}

const plainLock = (kv, options) => lock(kv, 'name', options);
const readLock = (kv, options) => readWriteLock(kv, 'name').read(options);
const writeLock = (kv, options) => readWriteLock(kv, 'name').write(options);
const jobsOf = (kv) => queue(kv, 'jobs', { ackWithinMs: spanMs, backoff: 0 });

const runningJob = (kv) =>
  new Promise((resolve) => jobsOf(kv).work((job) => new Promise(() => resolve(job)), { onError() {} }));

function lockUntilAborted(kv, options) {
  return new Promise((resolve, reject) => {
    const handler = (held) => {
      resolve(held);
      return once(held.signal, 'abort');
    };
    withLock(kv, 'name', handler, options).catch(reject);
  });
}

/** The rows of the table. */
export const features: Record<string, Feature> = {
  'key with TTL': {
    outcomes: { usually: 'on time' },
    async use(kv) {
      await kv.set('key', 1, { ttlMs: spanMs });
      return timed(async (other) => (await other.get('key')) === null);
    },
  },
  transact: {
    outcomes: {
      usually: 'commits once',
      'graceful stop': 'commits nothing',
      kill: 'commits nothing',
      'long outage': 'commits nothing',
      restore: 'commits nothing',
      'full map': 'commits nothing',
    },
    async use(kv) {
      await kv.set('key', 1);
      let hasRead = false;
      let isReleased = false;
      const work = async (tx) => {
        const { value } = await tx.get('key');
        hasRead = true;
        await until(() => isReleased);
        tx.set('key', value + 1);
        tx.add(jobsOf(kv).pushStep(value));
      };
      const call = kv.transact(work, { timeoutMs: 3_600_000 }).then(
        () => true,
        () => false,
      );
      await until(() => hasRead);
      return async (other) => {
        await other.update('key', (value) => value + 10);
        isReleased = true;
        const isDone = await Promise.race([call, sleep(spanMs).then(() => false)]);
        expect([(await other.get('key')).value, await jobsOf(other).size()]).toEqual(isDone ? [12, 1] : [11, 0]);
        return isDone ? 'commits once' : 'commits nothing';
      };
    },
  },
  watch: {
    outcomes: {
      usually: 'continues',
      'graceful stop': 'resumes',
      kill: 'resumes',
      'long outage': 'resumes',
      restore: 'compacted',
      'changed credentials': 'resumes',
    },
    async use(kv) {
      await kv.set('key', 1);
      const watch = kv.watchBatches({ key: 'key', initial: true });
      const { index } = (await watch.next()).value;
      const pending = watch.next().catch(() => ({ done: true }));
      return async (other) => {
        await other.set('key', 2);
        const { done } = await pending;
        const next = done ? other.watchBatches({ key: 'key', from: index + 1 }).next() : pending;
        const step = await next.catch((error) => error);
        if (step.code === 'RAFT_COMPACTED') return 'compacted';
        expect(step).toMatchObject({ value: { events: [{ key: 'key', value: 2 }] } });
        return done ? 'resumes' : 'continues';
      };
    },
  },
  mirror: {
    outcomes: {
      usually: 'continues',
      'graceful stop': 'closed',
      kill: 'closed',
      'long outage': 'closed',
      restore: 'closed',
    },
    async use(kv) {
      await kv.set('flags/key', 1);
      const mirror = await kv.mirror('flags/');
      let isClosed = false;
      mirror.on('close', () => {
        isClosed = true;
      });
      return async (other) => {
        await other.set('flags/key', 2);
        expect((await other.mirror('flags/')).get('flags/key')).toBe(2);
        if (!isClosed) await mirror.sync();
        expect(mirror.get('flags/key')).toBe(isClosed ? 1 : 2);
        expect(mirror.isStale).toBe(isClosed);
        return isClosed ? 'closed' : 'continues';
      };
    },
  },
  lock: exclusive(plainLock),
  withLock: { ...exclusive(lockUntilAborted, plainLock), outcomes: { ...leased, 'graceful stop': 'freed' } },
  'read lock': exclusive(readLock, writeLock),
  'write lock': exclusive(writeLock, readLock),
  semaphore: exclusive((kv, options) => semaphore(kv, 'name', { ...options, permits: 1 })),
  election: exclusive((kv, options) => elect(kv, 'name', options)),
  'delayed job': {
    outcomes: { usually: 'on time' },
    async use(kv) {
      await jobsOf(kv).push('job', { delayMs: spanMs });
      return timed(async (other) => (await orNull(jobsOf(other).take({ timeoutMs: 100 }))) !== null);
    },
  },
  'grouped jobs': {
    outcomes: { usually: 'in order' },
    async use(kv) {
      await jobsOf(kv).pushMany([1, 2, 3], { group: 'customer' });
      await jobsOf(kv).take();
      return async (other) => {
        const values = [];
        while (values.length < 3) {
          const job = await jobsOf(other).take();
          values.push(job.value);
          expect(await job.ack()).toBe(true);
        }
        return values.join() === '1,2,3' ? 'in order' : values.join();
      };
    },
  },
  'running job': {
    outcomes: leased,
    async use(kv) {
      const id = await jobsOf(kv).push('job');
      const running = await runningJob(kv);
      return async (other) => {
        const { outcome, next: job = running } = await succession((wait) => jobsOf(other).take(wait));
        expect(running.signal.aborted).toBe(outcome !== 'kept');
        expect(job.id).toBe(id);
        expect(await job.ack()).toBe(true);
        return outcome;
      };
    },
  },
  'job with a date': {
    outcomes: { usually: 'on time' },
    async use(kv) {
      await jobsOf(kv).push('job', { runAt: Date.now() + spanMs });
      return timed(async (other) => (await jobsOf(other).counts()).waiting > 0);
    },
  },
  'custom id of a job': {
    outcomes: { usually: 'kept' },
    async use(kv) {
      await jobsOf(kv).push('first', { id: 'own' });
      return async (other) => {
        await jobsOf(other).push('second', { id: 'own' });
        expect(await jobsOf(other).size()).toBe(1);
        return (await jobsOf(other).get('own')).value === 'first' ? 'kept' : 'replaced';
      };
    },
  },
  'progress and snooze': {
    outcomes: { usually: 'kept' },
    async use(kv) {
      await jobsOf(kv).push('job', { attempts: 1 });
      const job = await jobsOf(kv).take();
      await job.progress(50);
      await job.snooze(1_000);
      return async (other) => {
        const next = await jobsOf(other).take();
        expect(await next.progress('x'.repeat(1_000))).toBe(true);
        return next.lastProgress === 50 ? 'kept' : 'lost';
      };
    },
  },
  'cancel and events': {
    outcomes: { usually: 'aborts' },
    async use(kv) {
      const id = await jobsOf(kv).push('job');
      const { signal } = await runningJob(kv);
      return async (other) => {
        const events = jobsOf(other).events();
        expect(await jobsOf(other).cancel(id)).toBe(true);
        for await (const { type } of events) if (type === 'cancelled') break;
        await sleep(2_000);
        return signal.aborted ? 'aborts' : 'runs';
      };
    },
  },
  'run timeout and retention': {
    outcomes: { usually: 'on time' },
    async use(kv) {
      await jobsOf(kv).setRetention({ dead: { maxAgeMs: spanMs } });
      const id = await jobsOf(kv).push('job', { attempts: 1, runTimeoutMs: 100 });
      await runningJob(kv);
      await expect(jobsOf(kv).finished(id)).rejects.toThrow('runTimeoutMs');
      return timed(async (other) => (await jobsOf(other).get(id)) === null, spanMs / 8);
    },
  },
  'paused worker': {
    outcomes: {
      usually: 'continues',
      'graceful stop': 'closed',
      kill: 'closed',
      'long outage': 'closed',
      restore: 'closed',
    },
    async use(kv) {
      jobsOf(kv)
        .work(() => 'done', { onError() {} })
        .pause();
      const id = await jobsOf(kv).push('job');
      await sleep(500);
      return async (other) => {
        await sleep(spanMs + 2_000);
        expect(await jobsOf(other).size()).toBe(1);
        const [worker] = await jobsOf(other).workers();
        if (worker === undefined) return 'closed';
        await jobsOf(other).configureWorker(worker.id, { paused: false });
        return (await jobsOf(other).finished(id)) === 'done' ? 'continues' : 'fails';
      };
    },
  },
  'schedule of a queue': {
    outcomes: { usually: 'continues', 'full map': 'waits' },
    async use(kv) {
      await jobsOf(kv).schedule('customer', '*/10 * * * * *', 'job');
      return async (other) => {
        const before = await jobsOf(other).size();
        await sleep(spanMs);
        const ticks = (await jobsOf(other).list('waiting')).jobs.map(({ schedule }) => schedule.tick);
        expect(new Set(ticks).size).toBe(ticks.length);
        expect(ticks.length).toBeLessThan(6);
        return ticks.length > before ? 'continues' : 'waits';
      };
    },
  },
  cron: {
    outcomes: { usually: 'every tick', restore: 'skips' },
    async use(kv) {
      const ticks = [];
      const schedule = (map) =>
        cron(map, 'report', '*/2 * * * * *', ({ tick }) => ticks.push(tick.getTime()), { missed: 'all', onError() {} });
      schedule(kv);
      await until(() => ticks.length > 0);
      return async (other) => {
        const end = Date.now() + 4_000;
        schedule(other);
        await until(() => ticks.at(-1) >= end);
        const gaps = ticks.slice(1).map((tick, i) => tick - ticks[i]);
        expect(Math.min(...gaps)).toBe(2_000);
        return Math.max(...gaps) === 2_000 ? 'every tick' : 'skips';
      };
    },
  },
  'rate limit': {
    outcomes: { usually: 'on time' },
    async use(kv) {
      const call = (map) => rateLimit(map, 'login', { limit: 1, windowMs: spanMs });
      await call(kv);
      return timed(async (other) => (await call(other)).allowed);
    },
  },
  'session store': {
    outcomes: { usually: 'on time' },
    async use(kv) {
      const call = (map, method, ...args) => {
        const store = new RaftSessionStore(map, { ttlMs: spanMs });
        return promisify(store[method]).call(store, 'id', ...args);
      };
      await call(kv, 'set', { cookie: {}, user: 'ada' });
      return timed(async (other) => (await call(other, 'get')) === null);
    },
  },
  machines: {
    outcomes: { usually: 'kept' },
    async use(_kv, world) {
      await sleep(500); // The leader starts the state machine.
      await (await world.connect('admin')).alarm.apply({ name: 'before', afterMs: spanMs });
      return async () => {
        const { alarm } = await world.connect('admin');
        await alarm.apply({ name: 'after', afterMs: spanMs });
        const { alarm: confined } = await world.connect();
        await expect(confined.apply({ name: 'confined', afterMs: 0 })).rejects.toThrow();
        await expect(confined.read()).rejects.toThrow();
        await sleep(spanMs + 2_000);
        return (await alarm.read()).value.join() === 'before,after' ? 'kept' : 'lost';
      };
    },
  },
  'confined user': {
    outcomes: { usually: 'confined' },
    async use(kv, world) {
      await world.addUser('guest', `${world.prefix}guest/`);
      await kv.setMany(['guest/key', 'secret'].map((key) => ({ key, value: 1 })));
      return async () => {
        const { kv: guest } = await world.connect('guest');
        await guest.set('guest/key', 2);
        const attempts = await Promise.allSettled([
          guest.get('secret', { consistency: 'local' }),
          guest.set('secret', 2),
          guest.mirror('secret'),
          guest.watch({ key: 'secret', initial: true }).next(),
        ]);
        return attempts.every(({ reason }) => reason?.code === 'RAFT_FORBIDDEN') ? 'confined' : 'not confined';
      };
    },
  },
};

async function until(isMet: () => boolean) {
  while (!isMet()) await sleep(100);
}
