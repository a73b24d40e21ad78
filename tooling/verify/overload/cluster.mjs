/**
 * The program of the overload proof: three nodes with TCP and SQLite in this process. Two of them stop while the third is
 * asked for more than it can do. Prints one object of figures, stops everything in the middle of work, and ends by itself
 * when nothing is left open.
 *
 *   node --expose-gc cluster.mjs CALLS leaderless|leader|follower
 *
 * The last argument is the third node's state when the calls arrive.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isIndeterminate, RaftError, RaftNode } from '@raft/core';
import { sqliteStorage } from '@raft/storage-sqlite';
import { tcpTransport } from '@raft/transport-tcp';
import { freePorts } from '../../services/ports.mjs';

/** @typedef {import('@raft/core').RaftNode<number, number, null, number>} Node */

class Sum {
  total = 0;
  /** @param {import('@raft/core').AppliedEntry<number>} entry */
  apply({ command }) {
    this.total += command;
    return this.total;
  }
  query() {
    return this.total;
  }
  async *snapshot() {
    yield Buffer.from(String(this.total));
  }
  /** @param {AsyncIterable<Uint8Array>} snapshot */
  async restore(snapshot) {
    let text = '';
    for await (const chunk of snapshot) text += Buffer.from(chunk).toString();
    this.total = Number(text);
  }
}

const calls = Number(process.argv[2]);
const role = process.argv[3];
const timeoutMs = 5_000;
/** Making the calls takes a while, after which the node is still to believe in its leader. */
const timing =
  role === 'leaderless' ? {} : { electionTimeoutMinMs: 3_000, electionTimeoutMaxMs: 4_000, loopStallTimeoutMs: 3_000 };
const folder = mkdtempSync(join(tmpdir(), 'overload-'));
const peers = (await freePorts(3)).map((port, i) => ({ id: `n${i + 1}`, address: '127.0.0.1', port }));

/** @param {number} i */
function start(i) {
  const { id, port } = /** @type {import('@raft/core').PeerAddress} */ (peers[i]);
  const storage = sqliteStorage({ path: join(folder, `${id}.db`) });
  const transport = tcpTransport({ host: '127.0.0.1', port });
  const parts = { stateMachine: new Sum(), storage, transport };
  /** @type {Node} */
  const node = new RaftNode({ nodeId: id, clusterId: 'overload', peers, ...parts, ...timing });
  return node.start().then(() => node);
}

/** @param {readonly Promise<unknown>[]} promises */
async function codesOf(promises) {
  /** @type {Record<string, number>} */
  const codes = {};
  for (const outcome of await Promise.allSettled(promises)) {
    const code = outcome.status === 'fulfilled' ? 'ok' : RaftError.from(outcome.reason).code;
    codes[code] = (codes[code] ?? 0) + 1;
  }
  return codes;
}

function heapMiB() {
  globalThis.gc?.();
  return Math.round(process.memoryUsage().heapUsed / 2 ** 20);
}

/**
 * Makes all calls at once, and measures each against its own deadline. It retains none of them, so the memory measured
 * is the node's.
 * @param {Node} node
 * @returns {Promise<{ settled: Record<string, number>, indeterminate: number, latestAfterDeadlineMs: number }>}
 */
function flood(node) {
  return new Promise((resolve) => {
    /** @type {Record<string, number>} */
    const settled = {};
    let latestMs = Number.NEGATIVE_INFINITY;
    let pending = calls;
    let indeterminate = 0;
    for (let i = 0; i < calls; i++) {
      const call = node.apply(1, { timeoutMs });
      const deadline = performance.now() + timeoutMs;
      /** @param {unknown} outcome */
      const count = (outcome) => {
        const code = outcome instanceof RaftError ? outcome.code : 'untyped';
        settled[code] = (settled[code] ?? 0) + 1;
        if (isIndeterminate(outcome)) indeterminate++;
        latestMs = Math.max(latestMs, performance.now() - deadline);
        if (--pending === 0) resolve({ settled, indeterminate, latestAfterDeadlineMs: Math.round(latestMs) });
      };
      call.then(count, count);
    }
  });
}

/** @param {Node} node */
async function withoutQuorum(node) {
  const heapBeforeMiB = heapMiB();
  const begun = performance.now();
  const settling = flood(node);
  const made = performance.now();
  const refused = await codesOf([node.apply(1)]);
  const refusedMs = Math.round(performance.now() - made);
  const heapWaitingMiB = heapMiB();
  const outcome = await settling;
  const heap = { heapBeforeMiB, heapWaitingMiB, heapAfterMiB: heapMiB() };
  return { calls, ...outcome, refused, refusedMs, makingMs: Math.round(made - begun), ...heap };
}

const nodes = await Promise.all([0, 1, 2].map(start));
await Promise.all(nodes.map((node) => node.barrier()));
const first = /** @type {Node} */ (nodes.find((node) => node.isLeader === (role === 'leader')));
const others = nodes.filter((node) => node !== first);
await Promise.all(others.map((node) => node.stop({ graceful: false })));
while (role === 'leaderless' && first.leader !== null) await new Promise((resolve) => setTimeout(resolve, 20));
const overload = await withoutQuorum(first);

const returned = performance.now();
const again = await Promise.all(others.map((node) => start(nodes.indexOf(node))));
const { value: applied } = await first.session().apply(0);
const recoveredMs = Math.round(performance.now() - returned);

// Everything at once, and stop in the middle of it.
const busy = [
  ...Array.from({ length: 5_000 }, (_, i) => [first, ...again][i % 3]?.apply(1)),
  ...Array.from({ length: 100 }, () => first.session().apply(1)),
  first.snapshot(),
  first.read(null),
  first.transferLeadership(),
];
const settling = codesOf(busy.map((call) => Promise.resolve(call)));
await Promise.all([first, ...again].map((node, i) => node.stop({ graceful: i === 0 })));
const stopped = await settling;
rmSync(folder, { recursive: true });
process.stdout.write(`${JSON.stringify({ ...overload, applied, recoveredMs, stopped })}\n`);
