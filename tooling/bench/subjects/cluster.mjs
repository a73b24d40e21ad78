import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { startService } from '../../services/index.mjs';
import { freePorts } from '../../services/ports.mjs';
import { SlowDisk } from '../lib/slow-disk.mjs';
import { until } from '../lib/until.mjs';
import { WorkerProcess } from '../lib/worker-process.mjs';
import { undisturbed } from './undisturbed.mjs';
import { killAll, membersOf } from './workers.mjs';

/**
 * @typedef {WorkerProcess<import('../cluster/member.mjs').MemberMethods>} MemberProcess
 * @typedef {import('@raft/core').PeerAddress} PeerAddress
 *
 * @typedef {object} Conditions
 * @property {number} [nodes] default 3
 * @property {number} [syncMs] added to each sync of a member. With 0, `disk` can add it later
 * @property {number} [networkMs] added to each round trip between members
 *
 * @typedef {Conditions & ClusterParts} ClusterPlan
 *
 * @typedef {object} ClusterParts
 * @property {string} name
 * @property {string} root the checkout whose build is measured
 * @property {string} folder
 * @property {string} [transport] default `tcp`
 * @property {string} [storage] default `sqlite`, with its fastest driver
 * @property {Partial<import('@raft/core').RaftTuning>} [tuning] what is not at its default
 * @property {number} [snapshotBytes] the size of the state; by default a number
 * @property {'counter' | 'kv'} [machine] default `counter`, with raw bytes; `kv` has JSON
 * @property {string[]} [execArgv] of the members
 */

/** What a user gets who follows the manual. */
export const defaultStack = /** @type {const} */ ({ transport: 'grpc', storage: 'sqlite', machine: 'kv' });

/**
 * The fastest stack and the default one, for each checkout and each storage that is asked for.
 * @param {import('../run.mjs').Context} context
 * @returns {Omit<ClusterParts, 'folder'>[]}
 */
export function stacksOf({ checkouts, transports, storages = [defaultStack.storage] }) {
  const stacks = /** @type {const} */ ([{ transport: 'tcp', machine: 'counter' }, defaultStack]).flatMap((stack) =>
    (transports ?? [stack.transport]).flatMap((transport) =>
      storages.map((storage) => ({ ...stack, transport, storage })),
    ),
  );
  return stacks.flatMap((stack) =>
    checkouts.map(({ suffix, root }) => ({
      ...stack,
      root,
      name: `${stack.transport} + ${stack.storage} + ${stack.machine}${suffix}`,
    })),
  );
}

/** Members in a process each. */
export class Cluster {
  #plan;
  /**
   * The initial members.
   * @type {PeerAddress[]}
   */
  #peers;
  /** @type {import('../../services/index.mjs').Service | undefined} */
  #server;
  /** @type {SlowDisk | undefined} */
  #disk;
  /** By id, those that run. @type {Map<string, MemberProcess>} */
  #processes = new Map();

  /**
   * @param {ClusterPlan} plan
   * @param {PeerAddress[]} peers
   */
  constructor(plan, peers) {
    this.#plan = plan;
    this.#peers = peers;
  }

  /** Resolves when there is a leader. @param {ClusterPlan} plan @returns {Promise<Cluster>} */
  static async start(plan) {
    for (let attempt = 1; ; attempt++) {
      const ports = await freePorts(plan.nodes ?? 3);
      const peers = ports.map((port, index) => ({ id: `n${index + 1}`, address: '127.0.0.1', port }));
      const cluster = new Cluster({ ...plan, folder: join(plan.folder, String(attempt)) }, peers);
      try {
        await cluster.#open();
        return cluster;
      } catch (error) {
        await cluster.stop();
        // Another process may have taken a port since it was found free.
        if (attempt === 3 || !String(error).includes('RAFT_TRANSPORT_UNAVAILABLE')) throw error;
      }
    }
  }

  async #open() {
    const { syncMs, folder, storage } = this.#plan;
    if (syncMs !== undefined) {
      if (storage === 'postgres') throw new Error("PostgreSQL's syncs cannot be slowed: choose an embedded store");
      this.#disk = new SlowDisk(folder);
      this.#disk.delay(syncMs);
    }
    if (this.#plan.storage === 'postgres') this.#server = await startService('postgres');
    await Promise.all(this.#peers.map((peer) => this.run(peer)));
    await this.leader();
  }

  /** The members' disk, if the plan has `syncMs`. */
  get disk() {
    if (this.#disk === undefined) throw new Error('the cluster was started without syncMs');
    return this.#disk;
  }

  get ids() {
    return [...this.#processes.keys()];
  }

  /** The process of a member that runs. @param {string} id */
  member(id) {
    const member = this.#processes.get(id);
    if (member === undefined) throw new Error(`${id} is not running`);
    return member;
  }

  /** Waits for a leader and returns its id. */
  leader() {
    return until('the election of a leader', async () => {
      const leads = await Promise.all(this.ids.map((id) => this.member(id).call('leads')));
      return this.ids[leads.indexOf(true)];
    });
  }

  /**
   * Starts or restarts an initial member, or starts one that is about to be added.
   * @param {PeerAddress} peer
   */
  async run({ id, port }) {
    const { name, root, folder, transport = 'tcp', storage = 'sqlite', tuning, snapshotBytes } = this.#plan;
    const { machine = 'counter', networkMs = 0, execArgv = [] } = this.#plan;
    const options = { execArgv, env: this.#disk?.env ?? {} };
    /** @type {MemberProcess} */
    const member = new WorkerProcess(`${id} of ${name}`, new URL('../cluster/member.mjs', import.meta.url), options);
    this.#processes.set(id, member);
    const own = join(folder, id);
    await mkdir(own, { recursive: true });
    const peers = this.#peers.some((peer) => peer.id === id) ? this.#peers : [];
    await member.call('start', {
      ...{ root, id, port, peers, folder: own, transport, storage, machine, networkMs },
      ...(this.#server !== undefined && { dsn: this.#server.url }),
      ...(tuning !== undefined && { tuning }),
      ...(snapshotBytes !== undefined && { snapshotBytes }),
    });
  }

  /** Ends a member at once, as a crash would. @param {string} id */
  async kill(id) {
    const member = this.member(id);
    this.#processes.delete(id);
    await member.kill();
  }

  /**
   * Restarts an initial member.
   * @param {string} id
   */
  async restart(id) {
    const peer = this.#peers.find((one) => one.id === id);
    if (peer === undefined) throw new Error(`${id} is not an initial member`);
    await this.run(peer);
  }

  /** Resolves once all running members have the same applied index. @param {number} [timeoutMs] */
  async settled(timeoutMs) {
    await until(
      'catching up',
      async () => {
        const applied = await Promise.all(this.ids.map((id) => this.member(id).call('applied')));
        return new Set(applied).size === 1 ? true : undefined;
      },
      timeoutMs,
    );
  }

  async stop() {
    await killAll([...this.#processes.values()]);
    await this.#server?.stop();
  }

  /**
   * The cluster as something that takes one kind of operation, from clients in the process of one member.
   * @param {{ name?: string, operation?: import('../cluster/driving.mjs').Operation, on?: 'leader' | 'follower' }} [view]
   * @returns {import('../lib/measure.mjs').Subject}
   */
  subject({ name = this.#plan.name, operation = 'write', on = 'leader' } = {}) {
    const cluster = this;
    let leading = this.ids[0] ?? '';
    return {
      name,
      get members() {
        const ids = [leading, ...cluster.ids.filter((id) => id !== leading)];
        return membersOf(ids.map((id) => cluster.member(id)));
      },
      load: (load) =>
        undisturbed(async () => {
          leading = await cluster.leader();
          const target = on === 'leader' ? leading : cluster.ids.find((id) => id !== leading);
          return cluster.member(target ?? leading).call('load', { ...load, operation });
        }),
      stop: () => cluster.stop(),
    };
  }
}
