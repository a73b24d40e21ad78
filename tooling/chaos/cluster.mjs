import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Network } from './network.mjs';
import { NodeProcess } from './node-process.mjs';

export const ELECTION_TIMEOUT_MAX_MS = 2_000;
const BIND_PORT = 17_946;

/**
 * The first truthy result of `check`. The limit only ends a run that is stuck; it is no measure of speed.
 * @template T
 * @param {string} what
 * @param {() => Promise<T>} check
 * @returns {Promise<NonNullable<T>>}
 */
export async function eventually(what, check) {
  for (const end = performance.now() + 60_000; performance.now() < end; await sleep(100)) {
    const found = await check();
    if (found) return found;
  }
  throw new Error(`not within 60 s: ${what}`);
}

/** The nodes, their network, and the operator who looks after them. */
export class Cluster {
  network = new Network();
  /** Nodes whose data a fault has harmed. No other node may need replacing. @type {Set<NodeProcess>} */
  harmed = new Set();
  /** Nodes whose disk was full. No other node may need a restart. @type {Set<NodeProcess>} */
  starved = new Set();
  replacements = 0;
  #key = randomBytes(32).toString('base64');

  /**
   * @param {{ size: number, storage: string, folder: string, smallDisk: string | undefined, mutantUrl: string | undefined }} options
   *   The first node has its data on `smallDisk`.
   * @param {(id: string, term: number) => void} onElected
   */
  constructor(options, onElected) {
    this.options = options;
    // Loopback addresses derived from the process id, so that runs at the same time do not meet.
    const subnet = `127.${1 + ((process.pid >> 8) % 250)}.${process.pid & 255}`;
    this.nodes = Array.from({ length: options.size }, (_, i) => {
      const id = `n${i + 1}`;
      const data = join((i === 0 && options.smallDisk) || options.folder, id);
      return new NodeProcess(id, `${subnet}.${i + 1}`, data, (term) => onElected(id, term));
    });
  }

  /** Gives a node a new address; every later start lists it in `peers`. @param {NodeProcess} node */
  async relocate(node) {
    node.port = await this.network.expose(node.host, BIND_PORT);
  }

  /** @param {NodeProcess} node @param {{ withoutKey?: boolean, storage?: string, restoreFrom?: string }} [changes] */
  start(node, { withoutKey = false, storage = this.options.storage, restoreFrom } = {}) {
    const config = {
      node_id: node.id,
      bind_addr: node.host,
      bind_port: BIND_PORT,
      peers: this.nodes.map(({ id, host, port }) => ({ id, address: host, port })),
      raft: { election_timeout_max: ELECTION_TIMEOUT_MAX_MS, snapshot_threshold: 500, trailing_logs: 100 },
      transport: { type: 'tcp' },
      autopilot: { stabilization_time: '300ms', dead_server_cleanup: true },
      storage: { type: storage, path: node.data },
      security: withoutKey ? {} : { enable_encryption: true, encryption_key: this.#key },
      admin_api: { enabled: false },
    };
    return node.start({ config, restoreFrom, mutantUrl: this.options.mutantUrl });
  }

  /** @param {NodeProcess[]} nodes @param {Parameters<Cluster['start']>[1]} [changes] */
  async startAll(nodes, changes) {
    await Promise.all(nodes.map((node) => this.start(node, changes)));
  }

  /** @param {NodeProcess} node */
  wipe(node) {
    rmSync(node.data, { recursive: true, force: true });
  }

  leader() {
    return eventually('a leader is elected', async () => {
      for (const node of this.nodes) if ((await node.call('status', [])).value?.isLeader) return node;
      return undefined;
    });
  }

  /** Why a node does not run; undefined when it does. @param {NodeProcess} node */
  async failureOf(node) {
    if (!node.isUp) return node.refusal ?? { code: 'EXITED', message: 'the process ended', indeterminate: true };
    return (await node.call('failure', [])).value ?? undefined;
  }

  /** Waits until every node serves reads and knows all nodes as voters at their addresses. Repairs nodes as they advise. */
  async settle() {
    await eventually('every node is a voter and serves reads', async () => {
      for (const node of this.nodes) {
        const failure = await this.failureOf(node);
        if (failure !== undefined) await this.#repair(node, failure);
      }
      return (await Promise.all(this.nodes.map((node) => this.#isSettled(node)))).every(Boolean);
    });
    this.harmed.clear();
    this.starved.clear();
  }

  /** @param {NodeProcess} node */
  async #isSettled(node) {
    if ((await node.call('get', ['settled'])).error !== undefined) return false;
    const { value } = await node.call('status', []);
    if (value === undefined || value.oldVoters !== null) return false;
    return this.nodes.every(
      ({ id, port }) => value.voters.includes(id) && value.members.some((one) => one.id === id && one.port === port),
    );
  }

  /** @param {NodeProcess} node @param {import('./node-process.mjs').Failure} failure */
  async #repair(node, { code, message }) {
    await node.kill();
    if (this.starved.delete(node)) return this.start(node);
    if (!this.harmed.delete(node))
      throw new Error(`${node.id} failed although its data are intact: ${code}: ${message}`);
    if (!/replaceNode|aside|replace/i.test(message))
      throw new Error(`${node.id} failed without advice that can be followed: ${code}: ${message}`);
    this.wipe(node);
    await eventually(`replaceNode('${node.id}') takes its vote`, async () => {
      const leader = await this.leader();
      // The call resolves only once the node has caught up, so its first effect is awaited instead.
      await leader.call('replaceNode', [node.id], 1_000);
      return (await leader.call('status', [])).value?.learners.includes(node.id);
    });
    this.replacements++;
    await this.start(node);
  }
}
