/** The program of a host: a member or a replica, which writes, pushes jobs, works on them, and competes for a lock. */
import { lookup } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { loaderOf } from '../../compat/checkout.mjs';
import { notify, serve } from '../../processes/serve.mjs';

/** @typedef {import('@raft/node').JoinOptions} JoinOptions */

const pausesMs = { write: 250, push: 2_000 };
/** How long a dead process keeps its lock and its jobs. The audit has to wait for that. */
const holdMs = 5_000;

/** @type {import('@raft/node').JoinedCluster | undefined} */
let joined;
let keyCount = 0;

function cluster() {
  if (joined === undefined) throw new Error('this process has not joined the cluster');
  return joined;
}

/** A call that fails has promised nothing, so the ledger need not know of it. */
const ignore = () => {};
const newKey = () => `writes/${process.pid}/${keyCount++}`;

async function write() {
  const [key, beganAt] = [newKey(), Date.now()];
  await cluster()
    .kv.set(key, key)
    .then(() => notify({ type: 'written', key, beganAt, at: Date.now() }), ignore);
}

/** A slow call delays the next, so that a busy machine gets less work, but a call that hangs stops none. @param {() => Promise<unknown>} call @param {number} pauseMs */
async function repeat(call, pauseMs) {
  for (;;) {
    await Promise.race([call(), sleep(4 * pauseMs)]);
    await sleep(pauseMs);
  }
}

/** @param {import('@raft/node').JoinedCluster} cluster @param {typeof import('@raft/coordination')} recipes */
async function work({ kv }, { campaign, queue }) {
  const jobs = queue(kv, 'jobs', { ackWithinMs: holdMs });
  const push = (key = newKey()) => jobs.push(key).then(() => notify({ type: 'pushed', key }), ignore);
  void repeat(write, pausesMs.write);
  void repeat(push, pausesMs.push);
  jobs.work(({ value: key }) => void notify({ type: 'ran', key }));
  for await (const { signal, token } of campaign(kv, 'lock', { ttlMs: holdMs })) {
    if (signal.aborted) continue;
    notify({ type: 'locked', token, at: Date.now() });
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    notify({ type: 'unlocked' });
  }
}

const methods = {
  /** @param {string} checkout @param {JoinOptions} options */
  async run(checkout, options) {
    const load = loaderOf(checkout);
    const { joinCluster } = await load('node/index');
    while (joined === undefined) {
      joined = await joinCluster(options).catch((error) => {
        // A replica gives up when it finds no member for a while. Its supervisor would start it again.
        if (!('endpoints' in options) || error.retryable !== true) throw error;
        console.error(error.message);
        return undefined;
      });
    }
    await work(joined, await load('coordination/index'));
  },
  write,
  leader: () => cluster().leader,
  term: () => cluster().term,
  configuration: async () => (await cluster().configuration()).configuration,
  /** The keys of all writes that have their value. */
  async written() {
    const keys = [];
    for await (const { key, value } of cluster().kv.scan({ prefix: 'writes/' })) if (value === key) keys.push(key);
    return keys;
  },
  /** @param {number} bytes */
  writeLarge: async (bytes) => void (await cluster().kv.set('large', 'x'.repeat(bytes))),
  /** @param {string} name */
  lookUp: (name) => lookup(name),
  stop: () => cluster().stop(),
};
serve(methods);

/** @typedef {typeof methods} Application */
