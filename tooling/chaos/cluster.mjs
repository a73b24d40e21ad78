import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { until } from '../processes/until.mjs';
import { Network } from './network.mjs';
import { NodeProcess } from './node-process.mjs';

export const ELECTION_TIMEOUT_MAX_MS = 2_000;
const BIND_PORT = 17_946;

/** The nodes, their network, and the operator's actions. */
export class Cluster {
  network = new Network();
  /** Nodes whose data a fault of this round has harmed. No other node may need replacing. @type {Set<NodeProcess>} */
  harmed = new Set();
  /**
   * Nodes with a corrupt file, which they may read and report many rounds later.
   * @type {Set<NodeProcess>}
   */
  damaged = new Set();
  /** Nodes whose disk was full. No other node may need a restart. @type {Set<NodeProcess>} */
  starved = new Set();
  /**
   * Violations that do not end the run.
   * @type {string[]}
   */
  violations = [];
  replacements = 0;
  encryptionKey = randomBytes(32).toString('base64');
  #onElected;

  /**
   * @param {{ size: number, stores: import('./stores.mjs').Stores, transport: string, folder: string, smallDisks: string[],
   *   records: import('./records.mjs').Records }} options
   *   The first nodes have their data on `smallDisks`.
   * @param {(id: string, term: number) => void} onElected
   */
  constructor(options, onElected) {
    this.options = options;
    this.#onElected = onElected;
    this.nodes = Array.from({ length: options.size }, (_, i) => this.create(`n${i + 1}`, i));
  }

  /** @param {string} id @param {number} slot decides the node's address and disk */
  create(id, slot) {
    const { smallDisks, folder, records } = this.options;
    // Loopback addresses derived from the process id, so that concurrent runs do not collide.
    const host = `127.${1 + ((process.pid >> 8) % 250)}.${process.pid & 255}.${slot + 1}`;
    const disk = smallDisks[slot];
    const place = { id, slot, host, disk, data: join(disk ?? folder, id), logPath: records.logOf(id) };
    return new NodeProcess(place, (term) => {
      this.note(`${id} is leader in term ${term}`);
      this.#onElected(id, term);
    });
  }

  /** @param {string} event */
  note(event) {
    this.options.records.note(event);
  }

  /** Gives a node a new address; every later start lists it in `peers`. @param {NodeProcess} node */
  async relocate(node) {
    node.port = await this.network.expose(node.host, BIND_PORT);
  }

  /** @param {NodeProcess} node @param {import('./member.mjs').Preparation} [preparation] */
  async start(node, preparation = {}) {
    const config = {
      node_id: node.id,
      bind_addr: node.host,
      bind_port: BIND_PORT,
      peers: this.peers(),
      raft: {
        election_timeout_max: ELECTION_TIMEOUT_MAX_MS,
        // Small enough that a node which was away for seconds needs a snapshot.
        snapshot_threshold: 500,
        snapshot_min_bytes: '64KiB',
        trailing_logs: 20,
        trailing_bytes: '4MiB',
      },
      transport: { type: this.options.transport },
      autopilot: { stabilization_time: '300ms', dead_server_cleanup: true },
      storage: { path: node.data, ...this.options.stores.configOf(node.slot) },
      security: { enable_encryption: true, encryption_key: this.encryptionKey },
      admin_api: { enabled: false },
    };
    await node.start({ config: /** @type {import('@raft/config').Config} */ (config), ...preparation });
    this.note(node.refusal ? `${node.id} refuses to start: ${node.refusal.message}` : `${node.id} is up`);
  }

  peers() {
    return this.nodes.map(({ id, host, port }) => ({ id, address: host, port }));
  }

  /** @param {NodeProcess[]} nodes @param {Parameters<Cluster['start']>[1]} [changes] */
  async startAll(nodes, changes) {
    await Promise.all(nodes.map((node) => this.start(node, changes)));
  }

  /** @param {NodeProcess} node */
  async wipe(node) {
    await this.options.stores.wipe(node);
    this.damaged.delete(node);
  }

  /**
   * Repeats a membership change on the leader until its configuration shows the effect. The call itself is not awaited to
   * its end, which may need a node that is not running yet.
   * @param {string} what
   * @param {(leader: NodeProcess) => Promise<unknown>} request
   * @param {(configuration: ReturnType<import('./member.mjs').Methods['status']>) => boolean} isDone
   */
  async change(what, request, isDone) {
    await until(what, async () => {
      const leader = await this.leader();
      await request(leader);
      // The configuration is committed if an entry after it is.
      const { value } = await leader.call('status', []);
      if (!value?.isLeader || value.oldVoters !== null || !isDone(value)) return false;
      const written = await leader.call('set', ['configured', 1]);
      return written.error === undefined && (await leader.call('status', [])).value?.term === value.term;
    });
    this.note(what);
  }

  /** @param {NodeProcess} node */
  add({ id, host, port }) {
    return this.change(
      `${id} is added`,
      (leader) => leader.call('addNode', [id, host, port], 300),
      ({ members }) => members.some((member) => member.id === id),
    );
  }

  /** Stores the node's new address. @param {NodeProcess} node */
  update({ id, host, port }) {
    return this.change(
      `${id} has its new address`,
      (leader) => leader.call('updateNode', [id, host, port]),
      ({ members }) => members.some((member) => member.id === id && member.port === port),
    );
  }

  /** @param {string} id */
  remove(id) {
    return this.change(
      `${id} is removed`,
      (leader) => leader.call('removeNode', [id]),
      ({ members }) => members.every((member) => member.id !== id),
    );
  }

  leader() {
    return until('a leader is elected', async () => {
      for (const node of this.nodes)
        if (node.isResponsive && (await node.call('status', [])).value?.isLeader) return node;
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
    await until('every node is a voter and serves reads', async () => {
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

  /** @param {NodeProcess} node @param {import('../processes/serve.mjs').Failure} failure */
  async #repair(node, { code, message }) {
    this.note(`${node.id} has failed: ${code}: ${message}`);
    await node.kill();
    if (this.starved.delete(node)) return this.start(node);
    const failure = `${code}: ${message}`;
    if (!this.harmed.has(node) && !(code === 'RAFT_STORAGE_CORRUPT' && this.damaged.has(node)))
      throw new Error(`${node.id} failed although its data are intact: ${failure}`);
    if (/Start the node again/.test(message)) return this.start(node);
    this.harmed.delete(node);
    if (!/replaceNode|member replace|aside/.test(message))
      this.violations.push(`${node.id} failed without advice that can be followed: ${failure}`);
    await this.wipe(node);
    await this.change(
      `replaceNode('${node.id}') takes its vote`,
      (leader) => leader.call('replaceNode', [node.id], 500),
      ({ learners }) => learners.includes(node.id),
    );
    this.replacements++;
    await this.start(node);
  }
}
