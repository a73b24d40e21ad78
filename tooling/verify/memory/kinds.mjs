/** Every kind of content, and every dimension that users can multiply. */
import { createHash } from 'node:crypto';
import { cron, elect, lock, queue, rateLimit, readWriteLock, semaphore } from '@raft/coordination';
import { bytePrefixRange, changeAccess } from '@raft/kv/access';
import { writeEtcd } from '@raft/kv/etcd';
import { until } from '../../processes/until.mjs';

/**
 * @typedef {import('@raft/kv').KvClient} Kv
 * @typedef {{ kv: Kv, node: import('@raft/kv').KvNode }} Clients
 * @typedef {object} Kind
 * @property {number} batch  How many items one call of `add` gets.
 * @property {(clients: Clients, ids: string[]) => Promise<unknown>} add  Rejects when the map is full.
 * @property {(clients: Clients, ids: string[]) => Promise<unknown>} [change]  What happens to each batch in the full map.
 * @property {(clients: Clients) => Promise<unknown>} [finish]  What happens once all batches have changed.
 * @property {number} [most]  For items that give way to newer ones, and so may never be rejected.
 */

/** Nothing expires during a run. */
const longMs = 3_600_000;

/** One transaction does the work of many clients, for a fraction of the CPU time. @param {Kv} kv @param {object[]} steps */
const run = (kv, steps) => kv.txn({ then: /** @type {import('@raft/kv').KvOperation[]} */ (steps) });

/** @param {(id: string) => object} stepOf @returns {Kind} */
const steps = (stepOf, batch = 500) => ({ batch, add: ({ kv }, ids) => run(kv, ids.map(stepOf)) });

/** Keys, which are then overwritten. @param {(id: string) => object} fieldsOf @returns {Kind} */
function keys(fieldsOf, batch = 500) {
  const kind = steps((id) => ({ type: 'set', key: `key/${id}`, value: 1, ...fieldsOf(id) }), batch);
  return { ...kind, change: kind.add };
}

/** @param {(clients: Clients, id: string) => Promise<unknown>} call @returns {Kind} */
const calls = (call) => ({ batch: 250, add: (clients, ids) => Promise.all(ids.map((id) => call(clients, id))) });

/**
 * Claims jobs as workers do, and ends each delivery with `outcome`, if there is one.
 * @param {Kv} kv
 * @param {string[]} queues one for each job
 * @param {object} [outcome]
 */
async function deliver(kv, queues, outcome) {
  const names = [...new Set(queues)];
  const claim = {
    type: 'queue',
    action: 'claim',
    count: queues.length / names.length,
    ttlMs: longMs,
    worker: 'worker',
    waiter: '1-0',
  };
  const { results, index: token } = await run(
    kv,
    names.map((name) => ({ ...claim, queue: name })),
  );
  const ends = names.flatMap((name, i) =>
    Array.from(Object(results[i]).jobs, ({ id }) => ({ type: 'queue', queue: name, id, token, ...outcome })),
  );
  if (outcome !== undefined) await run(kv, ends);
}

const failure = { action: 'fail', error: 'connect ECONNREFUSED', delayMs: longMs };
const longFailure = { ...failure, error: 'größe ✓ '.repeat(100) };

/**
 * Jobs, which are delivered once the map is full.
 * @param {(id: string) => { queue?: string, [option: string]: unknown }} optionsOf
 * @param {object} [outcome]
 * @returns {Required<Omit<Kind, 'most' | 'finish'>>}
 */
const jobs = (optionsOf, outcome) => ({
  ...steps((id) => ({ type: 'push', queue: 'jobs', value: id, ...optionsOf(id) })),
  change: ({ kv }, ids) =>
    deliver(
      kv,
      ids.map((id) => optionsOf(id).queue ?? 'jobs'),
      outcome,
    ),
});

/** Small jobs, which all fail in the full map. Then workers hold as many of them again as the map allows. @returns {Kind} */
function failingBacklog() {
  const { add, batch } = jobs((id) => ({ value: id.padEnd(28, 'x') }));
  return {
    add,
    batch,
    change: ({ kv }, ids) => deliver(kv, Array(ids.length).fill('jobs'), longFailure),
    async finish({ kv }) {
      const backlog = queue(kv, 'jobs');
      const { waiting } = await backlog.counts();
      if (waiting > 0) throw new Error(`${waiting} jobs were not delivered`);
      while ((await backlog.counts()).waiting === 0) {
        const page = await backlog.list('delayed', { limit: batch });
        if (page.jobs.length === 0) throw new Error('the full map let workers hold every job');
        await run(
          kv,
          page.jobs.map(({ id }) => ({ type: 'queue', queue: 'jobs', action: 'retry', id })),
        );
        await deliver(kv, Array(batch).fill('jobs'));
      }
      // The last claim has left a waiter, whose key would expire while the members are compared.
      await run(kv, [{ type: 'queue', queue: 'jobs', action: 'wait', waiter: '1-0', count: 0 }]);
    },
  };
}

/** Jobs that finish at once, in a queue per batch. @param {string} value @param {number} most @returns {Kind} */
const results = (value, most) => ({
  batch: 250,
  most,
  async add(clients, ids) {
    const { add, change } = jobs(() => ({ queue: `queue-${ids[0]}` }), { action: 'ack', keepMs: longMs, value });
    await add(clients, ids);
    await change(clients, ids);
  },
});

/**
 * Runs a recipe once, and copies its keys under other names, each leased key with a lease of its own. The real holders would be in
 * other processes.
 * @param {(kv: Kv, name: string) => Promise<unknown>} start
 * @returns {Kind}
 */
function copies(start, batch = 100) {
  /** @type {ReturnType<Kv['range']> | undefined} */
  let original;
  return {
    batch,
    async add({ kv }, ids) {
      original ??= start(kv, 'original').then(() => kv.range());
      const { entries } = await original;
      /** @param {string} id */
      const copy = (id) =>
        entries.map(({ key, value, lease }) => ({
          type: 'set',
          key: key.replace('original', id),
          value,
          ...(lease && { ttlMs: longMs }),
        }));
      await run(kv, ids.flatMap(copy));
    },
  };
}

/** Users and etcd's protocol report a rejection as a result. @param {object} result */
function checked(result) {
  if ('failure' in result) throw Object.assign(new Error(String(result.failure)), { code: result.failure });
}

/** @param {(id: string) => import('@raft/kv/access').AccessChange[]} changesOf @returns {Kind} */
const access = (changesOf) => ({
  batch: 500,
  add: ({ node }, ids) => changeAccess(node, ids.flatMap(changesOf)).then(checked),
});

const held = { ttlMs: longMs };

/** @type {Record<string, Kind>} */
export const kinds = {
  'small-values': keys((id) => ({ value: id })),
  'medium-values': keys((id) => ({ value: id.padEnd(1_000, 'x') })),
  'large-values': keys((id) => ({ value: id.padEnd(500_000, 'x') }), 1),
  'non-ascii': keys((id) => ({ key: `ключ/${id}`, value: '✓'.padEnd(500, id) })),
  binary: keys((id) => ({ value: Buffer.alloc(1_000, `\xff${id}`, 'latin1') })),
  json: keys((id) => ({ value: { id, rows: Array.from({ length: 50 }, (_, n) => ({ n, tags: [] })) } })),
  'long-keys': keys((id) => ({ key: id.padEnd(4_000, 'k') }), 100),
  'ttl-keys': keys((id) => ({ ttlMs: longMs + Number(id) })),
  'etcd-keys': {
    batch: 125,
    add({ node }, ids) {
      const success = ids.map(
        (id) =>
          /** @type {const} */ ({
            op: 'put',
            key: `\xff/${id}`,
            text: JSON.stringify(id.repeat(20)),
            lease: '',
            previous: false,
          }),
      );
      return writeEtcd(node, { op: 'txn', compare: [], success, failure: [] }).then(checked);
    },
  },
  leases: calls(({ kv }) => kv.grant(held)),
  locks: copies((kv, name) =>
    Promise.all([
      lock(kv, name, held),
      readWriteLock(kv, name).read(held),
      semaphore(kv, name, { permits: 2, ...held }),
      elect(kv, name, held),
    ]),
  ),
  'active-jobs': jobs(() => ({})),
  'failed-jobs': jobs(() => ({}), longFailure),
  'failing-backlog': failingBacklog(),
  'dead-jobs': jobs(() => ({ attempts: 1 }), longFailure),
  'delayed-jobs': jobs((id) => ({ delayMs: longMs + Number(id) })),
  'deduped-jobs': jobs((id) => ({ dedupeKey: id.padEnd(200, 'd') }), failure),
  'own-ids': jobs(
    (id) => ({ id: id.padEnd(200, 'i'), trace: `00-${id.repeat(4)}-${id.repeat(2)}-01`, attempts: 1 }),
    failure,
  ),
  progress: {
    batch: 250,
    async add(clients, ids) {
      const { add, change } = jobs(() => ({}), { action: 'progress', value: 'p'.repeat(4_000) });
      await add(clients, ids);
      await change(clients, ids);
    },
  },
  schedules: calls(({ kv }, id) => queue(kv, 'jobs').schedule(id, '@yearly', id, { timeZone: 'Europe/Berlin' })),
  'one-group': jobs(() => ({ group: 'group' }), failure),
  groups: jobs((id) => ({ group: id }), failure),
  'long-groups': jobs((id) => ({ group: id.padEnd(1_000, 'g') }), failure),
  priorities: jobs((id) => ({ priority: Number(id), backoff: { delayMs: 1 + Number(id), jitter: 0.5 } }), failure),
  results: results('x'.repeat(1_000), 70_000),
  queues: jobs((id) => ({ queue: id }), failure),
  namespaces: steps((id) => ({ type: 'push', namespace: `${id.padEnd(200, 'n')}/`, queue: 'jobs', value: 1 })),
  'queue-limits': copies((kv, name) => queue(kv, name).setLimits({ rate: { limit: 1, windowMs: longMs } }), 500),
  workers: steps((id) => ({ type: 'queue', queue: 'jobs', action: 'wait', waiter: `${id}-0`, count: 1 })),
  'rate-limits': copies((kv, name) => rateLimit(kv, name, { limit: 10, windowMs: longMs }), 250),
  cron: copies(async (kv, name) => {
    const schedule = cron(kv, name, '@yearly', () => {});
    await until('the schedule is stored', async () => (await kv.count()) > 0);
    await schedule.runNow();
    await until('the schedule has run', async () => (await schedule.lastRun())?.state === 'succeeded');
    await schedule.stop();
  }),
  users: access((user) => [
    { op: 'addUser', user },
    { op: 'addToken', user, hash: createHash('sha256').update(user).digest('hex') },
  ]),
  roles: access((role) => [
    { op: 'addRole', role },
    { op: 'permit', role, access: 'readwrite', ...bytePrefixRange(`${role}/`) },
  ]),
};
