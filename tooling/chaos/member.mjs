// One node in a process of its own, made from a configuration and driven by its parent over IPC.
import { createReadStream, createWriteStream } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { pipeline } from 'node:stream/promises';
import { createNode, createStorage } from '@raft/config';
import { RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { failureOf, notify, serve } from '../processes/serve.mjs';
import { jobMethods } from './member-jobs.mjs';
import { recipeMethods } from './member-recipes.mjs';

/**
 * What an operator does to the storage before the start.
 * @typedef {{ restoreFrom?: string, recover?: boolean }} Preparation
 * @typedef {Preparation & { host: string, config: import('@raft/config').Config }} Spec
 */

/** The proxies identify the dialling node by its source address. Both transports dial with `net.connect`. @param {string} host */
function dialFrom(host) {
  Object.assign(net, {
    connect: (/** @type {net.TcpNetConnectOpts} */ options, /** @type {() => void} */ onReady) =>
      net.createConnection({ ...options, localAddress: host }, onReady),
  });
  syncBuiltinESMExports();
}

/** @param {Spec} spec */
async function startNode({ host, config, restoreFrom, recover }) {
  dialFrom(host);
  if (restoreFrom !== undefined || recover) {
    const { storage, config: resolved, reachedAt } = await createStorage(config, { env: {} });
    const self = { nodeId: resolved.node_id, ...reachedAt };
    if (restoreFrom === undefined) await RaftNode.recoverCluster({ storage, ...self });
    else await RaftNode.restore(createReadStream(restoreFrom), storage, self);
  }
  const node = await createNode(config, {
    stateMachine: new KvStateMachine(),
    env: {},
    logTo: process.stderr,
  });
  node.on('role.leader', ({ data }) => notify({ leaderIn: data.term }));
  await node.start();
  node.on('snapshot.restored', () => notify({ installedSnapshot: true }));
  return node;
}

/** @param {Awaited<ReturnType<typeof startNode>>} node */
function methodsOf(node) {
  const kv = new KvClient(node);
  const options = { timeoutMs: 2_000 };
  /** Only a leader's UUID counts: a follower may acknowledge before it has the current configuration. */
  const uuid = () => (node.isLeader ? node.configuration().configuration.origin : undefined);
  const origin = () => (node.state === 'running' ? node.configuration().configuration.origin : undefined);
  return {
    ...recipeMethods(kv, origin, (violation) => notify({ violation })),
    ...jobMethods(kv, (violation) => notify({ violation })),
    /** @param {string} key */
    get: (key) => kv.get(key, options),
    /** @param {string} key @param {number} value */
    set: async (key, value) => ({ ...(await kv.set(key, value, options)), uuid: uuid() }),
    /** @param {string} key @param {number} expected @param {number} value */
    cas: (key, expected, value) => kv.cas(key, { value: expected }, value, options),
    /** @param {number} bytes */
    setLarge: async (bytes) => (await kv.set('large', 'x'.repeat(bytes))).version,
    /** @param {string} prefix */
    async scan(prefix) {
      const entries = [];
      for await (const entry of kv.scan({ prefix, limit: 10_000 })) entries.push(entry);
      return entries;
    },
    failure: () => node.failure && failureOf(node.failure),
    status: () => ({
      isLeader: node.isLeader,
      term: node.term,
      why: node.why(),
      ...node.configuration().configuration,
    }),
    /** @param {string} path */
    async backup(path) {
      await pipeline(node.backup(), createWriteStream(path));
      return RaftNode.verifyBackup(createReadStream(path));
    },
    snapshot: () => node.snapshot(),
    stop: () => node.stop(),
    addNode: node.addNode.bind(node),
    removeNode: node.removeNode.bind(node),
    updateNode: node.updateNode.bind(node),
    replaceNode: node.replaceNode.bind(node),
    transferLeadership: node.transferLeadership.bind(node),
  };
}

const methods = {
  /** The other methods are there once the node has started. @param {Spec} spec */
  async start(spec) {
    Object.assign(methods, methodsOf(await startNode(spec)));
  },
};

/** @typedef {typeof methods & ReturnType<typeof methodsOf>} Methods */

serve(methods);
