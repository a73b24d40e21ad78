/** What several setups are made of. */
import { once } from 'node:events';
import { join } from 'node:path';
import { loaderOf } from '../../compat/checkout.mjs';

/**
 * @typedef {object} Plan what a setup is given
 * @property {string} root the checkout whose build is measured
 * @property {string} folder for data; empty
 * @property {number} port free, for an HTTP server
 * @property {number} memberPort free, for a member's transport
 * @property {number} records in the state
 * @property {boolean} isLarge whether the value is
 * @property {boolean} reads whether the operation is a read
 * @property {string} url of the server that the setup uses, if it has one
 *
 * @typedef {Pick<Plan, 'root' | 'folder' | 'memberPort'>} MemberPlan
 * @typedef {(client: number) => Promise<unknown>} Operation
 * @typedef {(plan: Plan) => Promise<Operation | void>} Setup without an operation, it serves HTTP on its port
 */

/** @param {number} id */
export const account = (id) => ({ id, owner: `Owner ${id}`, balance: 0, tags: ['private'] });

/** As JSON, about 250 bytes or 46 kB. @param {Pick<Plan, 'isLarge'>} plan */
export const payloadOf = ({ isLarge }) =>
  isLarge ? { accounts: Array.from({ length: 750 }, (_, id) => account(id)) } : { name: 'Ada', note: 'x'.repeat(225) };

/**
 * A cluster of one `RaftNode` over SQLite.
 * @template C, R, Q, A
 * @param {Plan} plan
 * @param {{ stateMachine: import('@raft/core').StateMachine<C, R, Q, A> }} options
 */
export async function loneNode({ root, folder }, options) {
  const load = loaderOf(root);
  const [core, { sqliteStorage }] = await Promise.all([load('core/index'), load('storage-sqlite/index')]);
  const node = new core.RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    transport: core.memoryTransport({ network: new core.MemoryNetwork(), port: 1 }),
    storage: sqliteStorage({ path: join(folder, 'a.db') }),
    logger: core.silentLogger,
    ...options,
  });
  await node.start();
  await node.barrier({ timeoutMs: 60_000 });
  return node;
}

/** The options of `joinCluster` for a cluster of one. @param {MemberPlan} plan @param {number} [adminPort] */
export const loneOptions = ({ folder, memberPort }, adminPort) => ({
  id: 'a',
  peers: [`a=127.0.0.1:${memberPort}`],
  dir: folder,
  config: { observability: { logging: { level: /** @type {const} */ ('error') } } },
  ...(adminPort && { adminPort }),
});

/** @param {MemberPlan} plan @param {number} [adminPort] */
export async function loneMember(plan, adminPort) {
  const { joinCluster } = await loaderOf(plan.root)('node/index');
  return joinCluster(loneOptions(plan, adminPort));
}

/** @param {Plan} plan @param {import('node:http').RequestListener} listener */
export async function listen({ port }, listener) {
  // An import of `node:http` also loads `fetch`, which would add to the time of each restart.
  const { createServer } = process.getBuiltinModule('node:http');
  await once(createServer({ keepAliveTimeout: 60_000 }, listener).listen(port, '127.0.0.1'), 'listening');
}

/**
 * An operation that sends a text of 256 bytes, and ends when `receive` gets that text.
 * @param {(text: string) => Promise<unknown>} send
 * @returns {{ operation: Operation, receive(text: unknown): void }}
 */
export function deliveries(send) {
  /** By text, which names the client. @type {Map<unknown, (value?: unknown) => void>} */
  const waiting = new Map();
  return {
    operation(client) {
      const text = String(client).padEnd(256);
      return Promise.all([new Promise((resolve) => waiting.set(text, resolve)), send(text)]);
    },
    receive: (text) => waiting.get(text)?.(),
  };
}
