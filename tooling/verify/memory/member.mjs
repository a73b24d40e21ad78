/** An application with a member of `joinCluster`. */
import { once } from 'node:events';
import { Session } from 'node:inspector/promises';
import { connect } from '@raft/client';
import { joinCluster } from '@raft/node';
import { serve } from '../../processes/serve.mjs';
import { until } from '../../processes/until.mjs';
import { kinds } from './kinds.mjs';

const rejections = ['RAFT_QUOTA_EXCEEDED', 'quotaExceeded', 'tooLarge'];
const patiently = { timeoutMs: 300_000 };

/** @type {import('@raft/kv').KvClient} */
let kv;
let url = '';
let sentSnapshots = 0;
let snapshotEndedAt = Number.NEGATIVE_INFINITY;

/** The inspector reaches the member's thread, so the member needs no code for this check. */
async function memberHeapBytes() {
  const session = new Session();
  session.connect();
  try {
    const attached = new Promise((resolve) => {
      session.on(
        'NodeWorker.attachedToWorker',
        ({ params }) => /\braft$/.test(params.workerInfo.title) && resolve(params.sessionId),
      );
    });
    await session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
    const sessionId = await attached;
    const answered = once(session, 'NodeWorker.receivedMessageFromWorker');
    const request = {
      id: 1,
      method: 'Runtime.evaluate',
      params: { expression: 'gc(), process.memoryUsage().heapUsed' },
    };
    await session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify(request) });
    return Number(JSON.parse((await answered)[0].params.message).result.result.value);
  } finally {
    session.disconnect();
  }
}

/** @param {Promise<unknown> | undefined} write */
async function isAccepted(write) {
  try {
    await write;
    return true;
  } catch (error) {
    if (rejections.includes(Object(error).code)) return false;
    throw error;
  }
}

const methods = {
  /** @param {import('../../processes/cluster.mjs').MemberPlan & { quota: number }} plan */
  async start({ id, peers, folder: dir, adminPort, quota }) {
    const ignore = () => {};
    /** @param {unknown[]} line */
    const info = (...line) => {
      sentSnapshots += Number(line.some((part) => /sending a snapshot/.test(String(part))));
    };
    const logger = { trace: ignore, debug: ignore, info, warn: ignore, error: ignore };
    // A short log makes a follower need a snapshot soon. A busy machine must not make the leader step down.
    const config = {
      map: { quota },
      raft: { trailing_logs: 1, trailing_bytes: 1_000_000 },
      advanced: { loop_stall_timeout: 300_000, disk_stall_timeout: 300_000 },
    };
    const cluster = await joinCluster({ id, peers, dir, adminPort, logger, config });
    kv = cluster.kv;
    for (const type of /** @type {const} */ (['snapshot.started', 'snapshot.completed', 'snapshot.failed'])) {
      cluster.on(type, () => {
        snapshotEndedAt = type === 'snapshot.started' ? Number.POSITIVE_INFINITY : performance.now();
      });
    }
    url = `http://127.0.0.1:${adminPort}/consensus`;
  },
  isLeader: async () => Object(await (await fetch(`${url}/status`)).json()).stats.role === 'leader',
  /** @param {string} path @param {object} body */
  async post(path, body) {
    const response = await fetch(url + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(await response.text());
  },
  /**
   * Adds items until the map rejects them, or changes `count` of them. Returns their number.
   * @param {string} name
   * @param {'add' | 'change'} action
   * @param {number} [count]
   */
  async write(name, action, count) {
    const kind = /** @type {import('./kinds.mjs').Kind} */ (kinds[name]);
    const node = await connect({ endpoints: url });
    const clients = { kv, node: /** @type {import('@raft/kv').KvNode} */ (node) };
    const most = count ?? kind.most ?? Number.POSITIVE_INFINITY;
    let done = 0;
    for (; done < most; done += kind.batch) {
      if (done > 2_000_000) throw new Error(`the map has accepted ${done} items, and rejected none`);
      const ids = Array.from({ length: kind.batch }, (_, i) => String(10_000_000 + done + i));
      if (!(await isAccepted(kind[action]?.(clients, ids))) && action === 'add') break;
    }
    if (action === 'change') await kind.finish?.(clients);
    await node.close();
    return done;
  },
  /** Appends more to the log than the 16 MiB that can be in flight to a paused follower, and changes nothing. */
  async growLog() {
    const value = 'x'.repeat(1_000_000);
    for (let i = 0; i < 28; i++) await kv.cas('absent', { version: 1 }, value, patiently);
  },
  /** The history has a share of the heap of its own, and is not counted. */
  async dropHistory() {
    await kv.compact(await kv.revision());
    // A snapshot holds the history that it has captured until it is complete, and its predecessor has been removed.
    await until('a second has passed without a snapshot', () => performance.now() > snapshotEndedAt + 1_000);
  },
  usage: () => kv.usage(patiently),
  heapBytes: memberHeapBytes,
  sentSnapshots: () => sentSnapshots,
  peakResidentBytes: () => process.resourceUsage().maxRSS * 1024,
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
