import { setTimeout as sleep } from 'node:timers/promises';
import { runLoad, yielder } from '../lib/load.mjs';

/**
 * @typedef {import('@raft/core').RaftNode<Uint8Array, number, null, number>} CounterNode
 * @typedef {keyof typeof operations} Operation
 */

/** The operations that a client can repeat. */
const operations = {
  write: (/** @type {CounterNode} */ node, /** @type {Uint8Array} */ command) => node.apply(command),
  linearizable: (/** @type {CounterNode} */ node) => node.read(null),
  lease: (/** @type {CounterNode} */ node) => breathing(node.read(null, { consistency: 'lease' })),
  local: (/** @type {CounterNode} */ node) => breathing(node.read(null, { consistency: 'local' })),
  /** Nine linearizable reads, then a write. */
  mixed: (/** @type {CounterNode} */ node, /** @type {Uint8Array} */ command, /** @type {number} */ turn) =>
    turn % 10 === 0 ? node.apply(command) : node.read(null),
};
const yieldIfDue = yielder();

/** @param {Promise<unknown>} read */
async function breathing(read) {
  await read;
  await yieldIfDue();
}

/**
 * Runs closed-loop clients in the node's own process. Unless `settles` is false, resolves once every member has caught
 * up, so that no work spills into the next window. Resolves with null if leadership moved, which invalidates the
 * window.
 * @param {CounterNode} node
 * @param {import('../lib/load.mjs').Load & { bytes: number, operation: Operation, settles?: boolean }} load
 * @param {() => Promise<unknown>} [write] replaces the counter's `write`
 */
export async function drive(node, load, write) {
  const { term, isLeader } = node;
  const isUndisturbed = () => node.term === term && node.isLeader === isLeader;
  const command = Buffer.alloc(load.bytes, 7);
  const operation = (load.operation === 'write' && write) || operations[load.operation];
  let turn = 0;
  const window = await runLoad(load, () => operation(node, command, turn++));
  const settles = isLeader && load.settles !== false;
  while (settles && isUndisturbed() && isBehind(node)) await sleep(1);
  return isUndisturbed() ? window : null;
}

/**
 * Whether any member lags, according to the leader.
 * @param {CounterNode} node
 */
function isBehind(node) {
  return node.clusterInfo().nodes.some(({ lag }) => lag !== 0);
}
