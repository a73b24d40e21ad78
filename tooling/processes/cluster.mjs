import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from './ports.mjs';
import { until } from './until.mjs';
import { Worker } from './worker.mjs';

/**
 * @typedef {import('@raft/core').PeerAddress & { adminPort: number, etcdPort: number, folder: string }} Place
 * @typedef {Place & { peers: import('@raft/core').PeerAddress[] }} MemberPlan what `start` gets, besides the settings
 * @typedef {{ start: (plan: never) => unknown, isLeader: () => boolean | Promise<boolean> }} MemberMethods what a member's program serves
 *
 * @typedef {object} ClusterPlan
 * @property {number} [size] default 3
 * @property {string} [folder] in which the cluster makes one of its own. Default: the system's temporary folder
 * @property {object} [settings] for every member's `start`
 * @typedef {ClusterPlan & import('./worker.mjs').WorkerOptions} ClusterOptions
 */

/** Long enough to load a state of several GiB. */
const startTimeoutMs = 300_000;

/**
 * The members n1, n2, … in a process each, on free ports of 127.0.0.1. They keep their ports and data across restarts.
 * @template {MemberMethods} M
 */
export class Cluster {
  #program;
  #options;
  #folder;
  /** By id, those that run. @type {Map<string, Worker<M>>} */
  #members = new Map();

  /** @param {URL} program @param {ClusterOptions} options @param {number[]} ports three for each member */
  constructor(program, options, ports) {
    this.#program = program;
    this.#options = options;
    this.#folder = mkdtempSync(join(options.folder ?? tmpdir(), 'raft-cluster-'));
    /** @type {Place[]} */
    this.places = Array.from({ length: ports.length / 3 }, (_, i) => {
      const [port = 0, adminPort = 0, etcdPort = 0] = ports.slice(3 * i);
      const id = `n${i + 1}`;
      return { id, address: '127.0.0.1', port, adminPort, etcdPort, folder: join(this.#folder, id) };
    });
  }

  /**
   * Starts all members, and resolves when there is a leader.
   * @template {MemberMethods} M
   * @param {URL} program
   * @param {ClusterOptions} [options]
   * @returns {Promise<Cluster<M>>}
   */
  static async start(program, options = {}) {
    for (let attempt = 1; ; attempt++) {
      /** @type {Cluster<M>} */
      const cluster = new Cluster(program, options, await freePorts(3 * (options.size ?? 3)));
      try {
        await Promise.all(cluster.places.map(({ id }) => cluster.start(id)));
        await cluster.leader();
        return cluster;
      } catch (error) {
        await cluster.stop();
        // Another process may have taken a port since it was found free.
        if (attempt === 3 || !String(error).includes('EADDRINUSE')) throw error;
      }
    }
  }

  /** Of the members that run. */
  get ids() {
    return [...this.#members.keys()];
  }

  /** @param {string} id */
  member(id) {
    const member = this.#members.get(id);
    if (member === undefined) throw new Error(`${id} is not running`);
    return member;
  }

  /** Starts a member that is not running. @param {string} id @param {object} [settings] that differ from the cluster's */
  async start(id, settings) {
    const place = this.places.find((one) => one.id === id);
    if (place === undefined || this.#members.has(id)) throw new Error(`${id} is unknown, or is running already`);
    mkdirSync(place.folder, { recursive: true });
    this.#members.set(id, new Worker(id, this.#program, this.#options));
    const peers = this.places.map(({ id, address, port }) => ({ id, address, port }));
    const plan = { ...place, peers, ...this.#options.settings, ...settings };
    const { error } = await this.#common(id).attempt('start', [/** @type {never} */ (plan)], startTimeoutMs);
    if (error !== undefined) throw new Error(`${id} did not start: ${error.details ?? error.message}`);
  }

  /** Ends a member at once, as a crash would. @param {string} id */
  async kill(id) {
    const member = this.member(id);
    this.#members.delete(id);
    await member.kill();
  }

  /** Waits for a leader and returns its id. */
  leader() {
    return until('a leader is elected', async () => {
      const { ids } = this;
      return ids[(await Promise.all(ids.map((id) => this.#common(id).call('isLeader')))).indexOf(true)];
    });
  }

  /** Kills the members and removes their data. Idempotent. */
  async stop() {
    await Promise.all(this.ids.map((id) => this.kill(id)));
    rmSync(this.#folder, { recursive: true, force: true });
  }

  /** @param {string} id @returns {Worker<MemberMethods>} */
  #common(id) {
    return this.member(id);
  }
}
