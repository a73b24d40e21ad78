/** A member of the SQLite example, with its clients. */
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { json } from 'node:stream/consumers';
import { silentLogger } from '@raft/core';
import { adopt } from '../../../examples/sqlite/dist/adopt.js';
import { restore, startMember } from '../../../examples/sqlite/dist/member.js';
import { shop } from '../../../examples/sqlite/dist/shop.js';
import { serve } from '../../processes/serve.mjs';
import { runLoad } from '../lib/load.mjs';
import { secret } from '../lib/secret.mjs';

/**
 * @typedef {import('../../../examples/sqlite/dist/member.js').Settings} Settings
 * @typedef {import('../../../examples/sqlite/dist/sqlite-machine.js').Call} Call
 * @typedef {typeof methods} Methods
 */

const long = { timeoutMs: 1_200_000 };
/** @type {import('../../../examples/sqlite/dist/member.js').Node} */
let node;
let stop = async () => {};
let transfers = 0;
let writes = 0;

/** @type {import('@raft/core').Logger} */
const logger = {
  ...silentLogger,
  info(_, message) {
    if (message === 'sending a snapshot') transfers++;
  },
  child: () => logger,
};

/** The shop's `restock` on a `Map`. @returns {import('@raft/core').StateMachine<Call, unknown, Call>} */
function inMemory() {
  let products = new Map();
  return {
    validate: ({ input }) => shop.commands.restock?.input.parse(input),
    apply({ command }) {
      const { sku, description, quantity } = Object(command.input);
      const stock = (products.get(sku)?.stock ?? 0) + quantity;
      products.set(sku, { description, stock });
      return { stock };
    },
    query: ({ input }) => products.get(Object(input).sku),
    async *snapshot() {
      yield Buffer.from(JSON.stringify([...products]));
    },
    async restore(stream) {
      products = new Map(Object(await json(stream)));
    },
  };
}

function write() {
  const input = { sku: `p${++writes % 10_000}`, description: String(writes).padEnd(960, 'x'), quantity: 1 };
  return node.apply({ type: 'restock', input });
}

const methods = {
  adopt: adopt.bind(null, shop),
  restore,
  /** @param {Settings} settings */
  async start(settings, isInMemory = false) {
    const options = { logger, ...(isInMemory && { stateMachine: inMemory() }) };
    ({ node, stop } = await startMember(shop, { ...settings, secret, options }));
  },
  stop: () => stop(),
  write,
  /** Replaces the trailing log by small entries. */
  async order() {
    const orders = Array.from({ length: 500 }, (_, n) => ({ type: 'order', input: { sku: `p${n}`, quantity: 1 } }));
    for (let batch = 0; batch < 22; batch++) await node.applyMany(orders, long);
  },
  load: (/** @type {import('../lib/load.mjs').Load} */ load) => runLoad(load, write),
  read: async (/** @type {string} */ sku) => (await node.read({ type: 'product', input: { sku } }, long)).value,
  add: (/** @type {Settings['self']} */ { id, address, port }) => node.addNode(id, address, port, long),
  lead: async () => node.isLeader || node.transferLeadership(node.nodeId, long),
  snapshot: () => node.snapshot(long),
  backup: (/** @type {string} */ file) => writeFile(file, node.backup(long)),
  /** The bytes are those of all system calls, on sockets too. */
  counters() {
    const [read = 0, written = 0] = readFileSync('/proc/self/io', 'utf8').match(/\d+/g)?.map(Number) ?? [];
    const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
    return { read, written, transfers, resident: 1_024 * maxRSS, cpuMicros: userCPUTime + systemCPUTime };
  },
};
serve(methods);
