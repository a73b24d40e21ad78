// One node in a process of its own, made from a configuration and driven by its parent over IPC.
import { createReadStream, createWriteStream } from 'node:fs';
import { register, syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { pipeline } from 'node:stream/promises';

/** @type {{ host: string, config: import('@raft/config').Config, restoreFrom?: string, mutantUrl?: string }} */
const { host, config, restoreFrom, mutantUrl } = JSON.parse(process.argv[2] ?? '');
process.on('disconnect', () => process.exit(0));
if (mutantUrl !== undefined) register('./mutant-hooks.mjs', import.meta.url, { data: mutantUrl });

// The proxies identify the dialling node by its source address.
Object.assign(net, {
  connect: (/** @type {net.TcpNetConnectOpts} */ options, /** @type {() => void} */ onReady) =>
    net.createConnection({ ...options, localAddress: host }, onReady),
});
syncBuiltinESMExports();

const { RaftNode } = await import('@raft/core');
const { createNode, createStorage } = await import('@raft/config');
const { KvClient, KvStateMachine } = await import('@raft/kv');

/** @param {import('./node-process.mjs').Message} message */
const send = (message) => process.send?.(message, undefined, {}, () => {});

/** An error that does not say whether the call took effect is indeterminate. @param {unknown} thrown */
function failureOf(thrown) {
  const { code = 'UNKNOWN', message, indeterminate = true } = /** @type {import('@raft/core').RaftError} */ (thrown);
  return { code, message, indeterminate };
}

async function start() {
  if (restoreFrom !== undefined) {
    const { storage, config: resolved, reachedAt } = await createStorage(config, { env: {} });
    await RaftNode.restore(createReadStream(restoreFrom), storage, { nodeId: resolved.node_id, ...reachedAt });
  }
  const node = await createNode(config, { stateMachine: new KvStateMachine(), env: {}, logTo: process.stderr });
  node.on('role.leader', ({ data }) => send({ leaderIn: data.term }));
  await node.start();
  return node;
}

/** @param {Awaited<ReturnType<typeof start>>} node */
function methodsOf(node) {
  const kv = new KvClient(node);
  const options = { timeoutMs: 2_000 };
  /** Only a leader's UUID counts: a follower may acknowledge before it has the current configuration. */
  const uuid = () => (node.isLeader ? node.configuration().configuration.origin : undefined);
  return {
    /** @param {string} key */
    get: (key) => kv.get(key, options),
    /** @param {string} key @param {number} value */
    set: async (key, value) => ({ ...(await kv.set(key, value, options)), uuid: uuid() }),
    /** @param {string} key @param {number} expected @param {number} value */
    cas: (key, expected, value) => kv.cas(key, { value: expected }, value, options),
    /** @param {string} prefix */
    async scan(prefix) {
      const entries = [];
      for await (const entry of kv.scan({ prefix, limit: 10_000 })) entries.push(entry);
      return entries;
    },
    failure: () => node.failure && failureOf(node.failure),
    status: () => ({
      isLeader: node.isLeader,
      why: node.why(),
      ...node.configuration().configuration,
    }),
    /** @param {string} path */
    backup: (path) => pipeline(node.backup(), createWriteStream(path)),
    stop: () => node.stop(),
    addNode: node.addNode.bind(node),
    removeNode: node.removeNode.bind(node),
    replaceNode: node.replaceNode.bind(node),
    transferLeadership: node.transferLeadership.bind(node),
  };
}

/** @typedef {ReturnType<typeof methodsOf>} Methods */

try {
  const methods = methodsOf(await start());
  process.on('message', async (/** @type {{ id: number, method: keyof Methods, args: unknown[] }} */ call) => {
    try {
      send({ id: call.id, value: await Reflect.apply(methods[call.method], undefined, call.args) });
    } catch (error) {
      send({ id: call.id, error: failureOf(error) });
    }
  });
  send({ id: 0 });
} catch (error) {
  send({ id: 0, error: failureOf(error) });
}
