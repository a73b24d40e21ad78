/** Each queue behind the same three calls. */
import { loaderOf } from '../../compat/checkout.mjs';
import { root as checkout } from '../../scripts/lib/workspace.mjs';
import { loadLibrary } from '../lib/libraries.mjs';
import { idOf, recordsIn, visitsOf } from '../records/record.mjs';

/**
 * @typedef {{ sentAt: number, text: string }} Payload
 * @typedef {object} Adapter
 * @property {(value: Payload) => Promise<unknown>} push
 * @property {(handler: (value: Payload) => void, concurrency: number) => Promise<() => Promise<unknown>>} work Gives what stops the worker.
 * @property {() => Promise<number>} size The jobs that are not acknowledged.
 */

/**
 * What is used of the libraries, which are not installed when the types are checked.
 * @typedef {{ add(name: string, value: Payload): Promise<unknown>, getJobCountByTypes(...types: string[]): Promise<number> }} BullQueue
 * @typedef {{ waitUntilReady(): Promise<unknown>, close(): Promise<void> }} BullWorker
 * @typedef {object} BullMq
 * @property {new (name: string, options: object) => BullQueue} Queue
 * @property {new (name: string, processor: (job: { data: Payload }) => Promise<void>, options: object) => BullWorker} Worker
 * @typedef {object} Boss
 * @property {() => Promise<unknown>} start
 * @property {(name: string) => Promise<void>} createQueue
 * @property {(name: string, value: Payload, options?: object) => Promise<unknown>} send
 * @property {(name: string, options: object, handler: (jobs: { data: Payload }[]) => Promise<void>) => Promise<string>} work
 * @property {(name: string) => Promise<void>} offWork
 * @property {() => { executeSql(text: string, values: string[]): Promise<{ rows: [{ size: number }] }> }} getDb
 */

const name = 'bench';

/** The state of the subjects that change a record with each job. */
export const state = { records: 10_000, bytes: 256 };

/** Of a pool for PostgreSQL. */
const connections = 32;
/** The shortest interval, and large batches that follow each other at once. LISTEN/NOTIFY stays off, because it slows concurrent commits. */
const polling = { batchSize: 1_000, burstWhenBatchFull: true, pollingIntervalSeconds: 0.5 };

/** @param {string} url */
async function startBoss(url) {
  const { PgBoss } = /** @type {{ PgBoss: new (options: object) => Boss }} */ (await loadLibrary('pg-boss'));
  const boss = new PgBoss({ connectionString: url, max: connections });
  await boss.start();
  await boss.createQueue(name);
  return boss;
}

/** @param {Boss} boss @returns {Adapter} */
const bossAdapter = (boss) => ({
  push: (value) => boss.send(name, value),
  async work(handler) {
    await boss.work(name, polling, async (jobs) => {
      for (const { data } of jobs) handler(data);
    });
    return () => boss.offWork(name);
  },
  // Its own counts are cached.
  async size() {
    const count = "SELECT count(*)::int AS size FROM pgboss.job WHERE name = $1 AND state < 'completed'";
    return (await boss.getDb().executeSql(count, [name])).rows[0].size;
  },
});

/** @satisfies {Record<string, (addresses: string[]) => Promise<Adapter>>} */
export const adapters = {
  async raft(endpoints, root = checkout) {
    const load = loaderOf(root);
    const [{ connect }, { queue }, { KvClient }] = await Promise.all([
      load('client/index'),
      load('coordination/index'),
      load('kv/index'),
    ]);
    // As with the others, the producers and the worker have separate connections.
    const open = async () =>
      /** @type {import('@raft/coordination').Queue<Payload>} */ (
        queue(new KvClient(await connect({ endpoints })), name)
      );
    const [producer, consumer] = [await open(), await open()];
    return {
      push: (value) => producer.push(value),
      work: async (handler, concurrency) => consumer.work((job) => handler(job.value), { concurrency }).stop,
      size: () => producer.size(),
    };
  },

  /** A definition's command changes a record and pushes the job. @returns {Promise<Adapter>} */
  async command(endpoints) {
    const { connect } = await loaderOf(checkout)('client/index');
    const connection = await connect({ endpoints });
    const registry = /** @type {import('../records/stores.mjs').Registry} */ (connection.machine('registry'));
    const next = visitsOf(state.records);
    return {
      ...(await adapters.raft(endpoints)),
      push: (value) => registry.apply('reviseWithJob', { id: idOf(next()), value }),
    };
  },

  async bullmq([url = '']) {
    const { Queue, Worker } = /** @type {BullMq} */ (await loadLibrary('bullmq'));
    const connection = { host: '127.0.0.1', port: Number(new URL(url).port) };
    const jobs = new Queue(name, { connection });
    return {
      push: (value) => jobs.add('job', value),
      async work(handler, concurrency) {
        const worker = new Worker(name, async (job) => handler(job.data), { connection, concurrency });
        await worker.waitUntilReady();
        return () => worker.close();
      },
      size: () => jobs.getJobCountByTypes('waiting', 'active'),
    };
  },

  pgBoss: async ([url = '']) => bossAdapter(await startBoss(url)),

  /** A transaction updates a row and sends the job. */
  async transaction([url = '']) {
    const { Pool } = await loadLibrary('pg');
    const boss = await startBoss(url);
    const pool = new Pool({ connectionString: url, max: connections, idleTimeoutMillis: 0 });
    await pool.query('CREATE TABLE records (id text PRIMARY KEY, version integer, note text)');
    const rows = JSON.stringify(recordsIn({ from: 0, to: state.records, bytes: state.bytes }));
    await pool.query('INSERT INTO records SELECT * FROM json_populate_recordset(NULL::records, $1)', [rows]);
    const revise = { name: 'revise', text: 'UPDATE records SET version = version + 1 WHERE id = $1' };
    const next = visitsOf(state.records);
    return {
      ...bossAdapter(boss),
      async push(value) {
        const client = await pool.connect();
        await client.query('BEGIN');
        await client.query(revise, [idOf(next())]);
        await boss.send(name, value, { db: { executeSql: client.query.bind(client) } });
        await client.query('COMMIT');
        client.release();
      },
    };
  },
};
