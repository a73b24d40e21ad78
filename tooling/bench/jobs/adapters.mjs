/** Each queue, at its defaults, behind the same three calls. */
import { loaderOf } from '../../compat/checkout.mjs';
import { root as checkout } from '../../scripts/lib/workspace.mjs';
import { loadLibrary } from '../lib/libraries.mjs';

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
 * @property {(name: string, value: Payload) => Promise<unknown>} send
 * @property {(name: string, options: object, handler: (jobs: { data: Payload }[]) => Promise<void>) => Promise<string>} work
 * @property {(id: string) => void} notifyWorker
 * @property {(name: string) => Promise<void>} offWork
 * @property {() => { executeSql(text: string, values: string[]): Promise<{ rows: [{ size: number }] }> }} getDb
 */

const name = 'bench';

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

  /** Its worker polls. It gets the shortest interval, and fetches again at once after a full batch, which is faster than its default. */
  async pgBoss([url = '']) {
    const { PgBoss } = /** @type {{ PgBoss: new (url: string) => Boss }} */ (await loadLibrary('pg-boss'));
    const boss = new PgBoss(url);
    await boss.start();
    await boss.createQueue(name);
    return {
      push: (value) => boss.send(name, value),
      async work(handler, batchSize) {
        /** @type {Promise<string>} */
        const id = boss.work(name, { batchSize, pollingIntervalSeconds: 0.5 }, async (jobs) => {
          for (const { data } of jobs) handler(data);
          if (jobs.length === batchSize) boss.notifyWorker(await id);
        });
        await id;
        return () => boss.offWork(name);
      },
      // Its own counts are cached.
      async size() {
        const count = "SELECT count(*)::int AS size FROM pgboss.job WHERE name = $1 AND state < 'completed'";
        return (await boss.getDb().executeSql(count, [name])).rows[0].size;
      },
    };
  },
};
