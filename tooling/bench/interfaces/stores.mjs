/** Setups of the map, and of what is built on it, each beside the same on Redis. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { loaderOf } from '../../compat/checkout.mjs';
import { adapters as queues } from '../jobs/adapters.mjs';
import { loadLibrary } from '../lib/libraries.mjs';
import { deliveries, listen, loneMember, loneOptions, payloadOf } from './parts.mjs';

/** @typedef {import('./parts.mjs').Plan} Plan */

const day = 86_400_000;

/** Both sides use the libraries that the adapters are tested with. @param {Plan} plan */
const librariesOf = ({ root }) => createRequire(join(root, 'packages/adapters/package.json'));

/** @param {Plan} plan */
export const redisAt = async ({ url }) => (await loadLibrary('redis')).createClient({ url }).connect();

/**
 * @param {Plan} plan
 * @param {{ get(key: string): Promise<unknown>, set(key: string, value: ReturnType<typeof payloadOf>): Promise<unknown> }} map
 * @returns {Promise<import('./parts.mjs').Operation>}
 */
async function callsOf(plan, map) {
  const value = payloadOf(plan);
  await map.set('read', value);
  if (!(await map.get('read'))) throw new Error('the store has lost its value');
  return plan.reads ? () => map.get('read') : (client) => map.set(`client-${client}`, value);
}

/** @param {Plan} plan @param {object} store */
function cacheOn(plan, store) {
  const { Keyv } = librariesOf(plan)('keyv-6');
  return callsOf(plan, new Keyv({ store, ttl: day, throwOnErrors: true }));
}

/** `POST /login` starts a session, which each other request reads or changes. @param {Plan} plan @param {object} store */
function sessionsOn(plan, store) {
  const require = librariesOf(plan);
  const options = { store, secret: 'bench', resave: false, saveUninitialized: false, cookie: { maxAge: day } };
  /** @type {(request: { url: string, session: { user?: object, visits: number } }, response: import('node:http').ServerResponse) => void} */
  const handle = ({ url, session }, response) => {
    if (url === '/login') Object.assign(session, { user: payloadOf(plan), visits: 0 });
    else if (!plan.reads) session.visits++;
    response.statusCode = session.user ? 200 : 401;
    response.end('{}');
  };
  return listen(plan, require('express')().use(require('express-session')(options), handle));
}

/** @param {Plan} plan @param {object} store */
function limitOn(plan, store) {
  const require = librariesOf(plan);
  const limiter = require('express-rate-limit').rateLimit({ store, windowMs: day, limit: 1e9 });
  /** @type {import('node:http').RequestListener} */
  const handle = (_request, response) => void response.end('{}');
  return listen(plan, require('express')().use(limiter, handle));
}

/** An operation pushes a job, and ends when its handler runs. @param {import('../jobs/adapters.mjs').Adapter} jobs */
async function jobsOn(jobs) {
  const { operation, receive } = deliveries((text) => jobs.push({ sentAt: 0, text }));
  await jobs.work(({ text }) => receive(text), 32);
  return operation;
}

/** @satisfies {Record<string, import('./parts.mjs').Setup>} */
export const stores = {
  map: async (plan) => callsOf(plan, (await loneMember(plan)).kv),

  async mapWithHistory(plan) {
    const { joinCluster } = await loaderOf(plan.root)('node/index');
    const options = loneOptions(plan);
    const config = { ...options.config, backup: { directory: `${plan.folder}-backups` } };
    return callsOf(plan, (await joinCluster({ ...options, config })).kv);
  },

  /** A member for callers in other processes. */
  member: async (plan) => void (await loneMember(plan, plan.port)),

  async client(plan) {
    const load = loaderOf(plan.root);
    const [{ connect }, { KvClient }] = await Promise.all([load('client/index'), load('kv/index')]);
    return callsOf(plan, new KvClient(await connect({ endpoints: plan.url })));
  },

  async redisClient(plan) {
    const redis = await redisAt(plan);
    return callsOf(plan, {
      get: async (key) => JSON.parse(await redis.get(key)),
      set: (key, value) => redis.set(key, JSON.stringify(value)),
    });
  },

  queue: async ({ url, root }) => jobsOn(await queues.raft([url], root)),
  redisQueue: async ({ url }) => jobsOn(await queues.bullmq([url])),

  async keyv(plan) {
    const { KeyvRaft } = await loaderOf(plan.root)('adapters/keyv');
    return cacheOn(plan, new KeyvRaft((await loneMember(plan)).kv));
  },
  redisKeyv: async (plan) => cacheOn(plan, new (await loadLibrary('@keyv/redis')).default(plan.url)),

  async sessions(plan) {
    const { RaftSessionStore } = await loaderOf(plan.root)('adapters/express-session');
    await sessionsOn(plan, new RaftSessionStore((await loneMember(plan)).kv));
  },
  async redisSessions(plan) {
    const { RedisStore } = await loadLibrary('connect-redis');
    await sessionsOn(plan, new RedisStore({ client: await redisAt(plan) }));
  },

  async limit(plan) {
    const { RaftRateLimitStore } = await loaderOf(plan.root)('adapters/express-rate-limit');
    await limitOn(plan, new RaftRateLimitStore((await loneMember(plan)).kv));
  },
  async redisLimit(plan) {
    const [{ RedisStore }, redis] = [await loadLibrary('rate-limit-redis'), await redisAt(plan)];
    await limitOn(
      plan,
      new RedisStore({ sendCommand: (/** @type {string[]} */ ...words) => redis.sendCommand(words) }),
    );
  },
};
