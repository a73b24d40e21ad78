import { queue } from '@raft/coordination';
import { clusterError } from './process.mjs';

/**
 * @typedef {import('./process.mjs').Process} Process
 * @typedef {import('@raft/kv').KvEntry} Entry
 * @typedef {{ name: string, group: string | null }} Order
 * @typedef {import('@raft/coordination').Queue<Order>} Queue
 */

const prefix = '_coordination/queue/';
const failure = 'the handler fails on purpose';
/** The oracle copies the map at each entry, so it must stay small. */
const mostJobs = 12;

/** The jobs of a queue in a state of the map, with their folders. @param {readonly Entry[]} state @param {string} name */
function jobsOf(state, name) {
  return state.flatMap(({ key, value }) => {
    const [queueName, folder = '', id = ''] = key.startsWith(prefix) ? key.slice(prefix.length).split('/') : [];
    const isJob = queueName === name && ['jobs', 'grouped', 'delayed', 'dead'].includes(folder);
    return isJob ? [{ .../** @type {Order} */ (value), id, folder }] : [];
  });
}

/**
 * Producers and workers of two queues. A job of `orders` is pushed together with a key under `jobs/open/`, which the steps of its
 * acknowledgement delete. A job of `mails` is acknowledged by the return of its handler.
 */
export class Jobs {
  #lastName = 0;
  /** The mails whose handler has returned, also in a lost cluster. @type {Set<string>} */
  #sent;
  /** @type {Set<string>} */
  #deliveries = new Set();

  /** @param {import('./oracle.mjs').Oracle} oracle @param {Jobs} [lost] */
  constructor(oracle, lost) {
    this.#sent = lost === undefined ? new Set() : lost.#sent;
    this.oracle = oracle;
    this.world = oracle.world;
    this.rng = oracle.world.rng.stream('jobs');
    oracle.onStep = (before, state, index) => this.#check(before, state, index);
  }

  /** Runs until the process ends. @param {Process} process */
  start(process) {
    const { rng } = this;
    const options = { ackWithinMs: Math.ceil(rng.scaled(500, 4_000)), keepResultsMs: 2_000, backoff: rng.int(0, 500) };
    const [orders, mails] = /** @type {[Queue, Queue]} */ (
      ['orders', 'mails'].map((name) => queue(process.kv, name, options))
    );
    void this.#workWhileNeeded(process, orders, mails);
    void this.#produce(process, orders, mails);
  }

  /**
   * Idle workers renew a lease, and the final checks need a log that stands still. So once the faults have ended, workers
   * run only while there are jobs.
   * @param {Process} process @param {Queue} orders @param {Queue} mails
   */
  async #workWhileNeeded(process, orders, mails) {
    for (let stop; process.isRunning; await process.sleep(1_000)) {
      if (this.world.phase === 'safety' || this.problem(true) !== null) stop ??= this.#work(process, orders, mails);
      else {
        stop?.();
        stop = undefined;
      }
    }
  }

  /** Returns the function that stops the workers. @param {Process} process @param {Queue} orders @param {Queue} mails */
  #work(process, orders, mails) {
    const { rng } = this;
    const stopped = new AbortController();
    const onError = (/** @type {unknown} */ error) => this.#expect(error);
    const handle = (/** @type {import('@raft/coordination').Job<Order>} */ job) =>
      this.#handleOrder(process, orders, job);
    const workers = [
      mails.work((job) => this.#perform(process, job).then(() => this.#sent.add(job.value.name).size), {
        concurrency: 2,
        onError,
      }),
    ];
    if (rng.chance(0.6)) workers.push(orders.work(handle, { concurrency: rng.int(1, 3), onError }));
    else void this.#takeEach(orders, handle, stopped.signal).catch(onError);
    return () => {
      stopped.abort(failure);
      for (const worker of workers) void worker.stop();
    };
  }

  /** @param {boolean} isHealthy The cluster has had a leader for longer than any claim, delay and handler. */
  problem(isHealthy) {
    const state = this.oracle.stateAt(Number.POSITIVE_INFINITY);
    const left = [...jobsOf(state, 'orders'), ...jobsOf(state, 'mails')].find(({ folder }) => folder !== 'dead');
    return isHealthy && left !== undefined ? `the job ${JSON.stringify(left)} was never finished` : null;
  }

  /** @param {unknown} error */
  #expect(error) {
    try {
      if (error !== failure) clusterError(error);
    } catch {
      this.world.violate(
        'workers get only errors of the cluster',
        String(/** @type {Error} */ (error)?.stack ?? error),
      );
    }
  }

  /** @param {Process} process @param {Queue} orders @param {Queue} mails */
  async #produce(process, orders, mails) {
    const { rng, world, oracle } = this;
    for (;;) {
      await process.sleep(rng.exponential(10_000));
      if (!process.isRunning || world.phase !== 'safety') return;
      const state = oracle.stateAt(Number.POSITIVE_INFINITY);
      const [target, name] = rng.chance(0.7) ? [orders, 'orders'] : [mails, 'mails'];
      const isFull = jobsOf(state, name).length >= mostJobs;
      const call = isFull || rng.chance(0.15) ? this.#operate(target) : this.#push(process, target, name);
      await call.catch((error) => this.#expect(error));
    }
  }

  /** @param {Queue} target */
  #operate(target) {
    const { rng } = this;
    if (rng.chance(0.7)) return target.retryAll();
    return target.setLimits({ concurrency: rng.pick([null, 3]), rate: rng.pick([null, { limit: 5, windowMs: 500 }]) });
  }

  /** @param {Process} process @param {Queue} target @param {string} name */
  async #push({ kv, run }, target, name) {
    const { rng, oracle, world } = this;
    const then = Array.from({ length: rng.int(1, 3) }, () => this.#pushSteps(target, name === 'orders')).flat();
    const { index, results } = await kv.txn({ then });
    if (run.dead) return;
    const stored = jobsOf(oracle.stateAt(index), name).map(({ id }) => id);
    const pushed = /** @type {readonly { id?: string }[]} */ (results).flatMap(({ id }) => id ?? []);
    if (!pushed.every((id) => stored.includes(id)))
      world.violate('no job is lost', `${pushed} are not there at ${index}`);
  }

  /** @param {Queue} target @param {boolean} isOrder @returns {import('@raft/kv').KvOperation[]} */
  #pushSteps(target, isOrder) {
    const { rng } = this;
    const order = { name: `${this.world.epoch}-${++this.#lastName}`, group: rng.pick([null, 'a', 'b']) };
    const push = target.pushStep(order, {
      group: order.group ?? undefined,
      delayMs: rng.chance(0.2) ? rng.int(1, 2_000) : 0,
      priority: rng.int(0, 2),
      runTimeoutMs: rng.pick([undefined, 3_000]),
      // Under faults the map may stay below version 10, where a group passes its dead letters.
      attempts: order.group === null ? 2 : 1e6,
    });
    if (!isOrder) return [push];
    return [
      push,
      { type: 'set', key: `jobs/open/${order.name}`, value: 1 },
      { type: 'increment', key: 'jobs/balance' },
    ];
  }

  /** It never extends a claim, so its slow jobs are acknowledged late. @param {Queue} orders @param {(job: import('@raft/coordination').Job<Order>) => Promise<unknown>} handle @param {AbortSignal} signal */
  async #takeEach(orders, handle, signal) {
    for await (const job of orders.jobs({ signal })) {
      await handle(job)
        .catch((error) => (error === failure ? job.nack() : Promise.reject(error)))
        .catch((error) => this.#expect(error));
    }
  }

  /** It ignores the job's signal, as a worker does that is paused. @param {Process} process @param {import('@raft/coordination').Job<Order>} job */
  async #perform(process, { id, attempt }) {
    const { rng, world } = this;
    const delivery = `attempt ${attempt} of job ${id}`;
    // A worker of the lost cluster is dead, and a restore repeats attempts.
    if (process.run.dead) return;
    if (this.#deliveries.has(delivery)) world.violate('one current delivery', `${delivery} is delivered twice`);
    this.#deliveries.add(delivery);
    if (world.phase !== 'safety') return;
    await process.sleep(rng.scaled(1, 5_000));
    if (rng.chance(0.15)) throw failure;
  }

  /** @param {Process} process @param {Queue} orders @param {import('@raft/coordination').Job<Order>} job */
  async #handleOrder(process, orders, job) {
    const { rng, world } = this;
    await this.#perform(process, job);
    if (world.phase === 'safety' && rng.chance(0.05)) return void (await job.snooze(200));
    const next = world.phase === 'safety' && rng.chance(0.2) ? this.#pushSteps(orders, true) : [];
    const key = `jobs/open/${job.value.name}`;
    const isValid = await job.ack({
      then: [{ type: 'delete', key }, { type: 'increment', key: 'jobs/balance', by: -1 }, ...next],
    });
    if (process.run.dead) return;
    world.coverage[isValid ? 'jobsAcknowledged' : 'staleAcknowledgements']++;
    if (isValid && this.oracle.stateAt(Number.POSITIVE_INFINITY).some((entry) => entry.key === key)) {
      world.violate('effects are applied once', `job ${job.id} was acknowledged without its steps`);
    }
  }

  /** @param {readonly Entry[]} before @param {readonly Entry[]} state @param {number} index */
  #check(before, state, index) {
    /** @param {string} invariant @param {string} what */
    const violate = (invariant, what) => this.world.violate(invariant, `at ${index}, ${what}`);
    const open = state.flatMap(({ key }) => (key.startsWith('jobs/open/') ? [key.slice('jobs/open/'.length)] : []));
    const orders = jobsOf(state, 'orders').map(({ name }) => name);
    if (String(orders.sort()) !== String(open))
      violate('no job is lost', `the queue has [${orders}], and [${open}] are open`);
    const balance = state.find(({ key }) => key === 'jobs/balance')?.value ?? 0;
    if (balance !== open.length)
      violate('effects are applied once', `${open.length} jobs are open, but the balance is ${balance}`);
    for (const name of ['orders', 'mails']) {
      const jobs = jobsOf(state, name);
      /** @param {{ id: string, group: string | null }} job */
      const isAhead = ({ id, group }) => group !== null && jobs.some((other) => other.group === group && other.id < id);
      const ended = jobsOf(before, name).filter(({ id }) => !jobs.some((job) => job.id === id));
      const active = jobs.filter(({ id }) => state.some(({ key }) => key === `${prefix}${name}/claims/${id}`));
      const early = [...ended, ...active].find(isAhead);
      if (early !== undefined) violate('groups are in order', `job ${early.id} is ahead of an older one of its group`);
      const unsent = ended.find((job) => name === 'mails' && !this.#sent.has(job.name));
      if (unsent !== undefined) violate('no job is lost', `job ${unsent.id} is gone, but no handler has finished it`);
    }
  }
}
