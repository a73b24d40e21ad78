import { openSync } from 'node:fs';
import { Worker } from '../processes/worker.mjs';

/** @typedef {import('./member.mjs').Methods} Methods */

/** The parent's handle on a node, across its restarts. */
export class NodeProcess {
  /** @type {Worker<Methods> | undefined} */
  worker;
  /** Why the last start was refused. @type {import('../processes/serve.mjs').Failure | undefined} */
  refusal;
  isUp = false;
  isPaused = false;
  installedSnapshots = 0;
  /** What the application on the node has seen go wrong. @type {string[]} */
  violations = [];
  /** The port of its proxy, which the other nodes dial. */
  port = 0;
  #log;

  /**
   * @param {{ id: string, slot: number, host: string, data: string, disk: string | undefined, logPath: string }} place
   *   `disk` is the mount point of a small file system that the node has for itself.
   * @param {(term: number) => void} onElected
   */
  constructor({ id, slot, host, data, disk, logPath }, onElected) {
    this.id = id;
    this.slot = slot;
    this.host = host;
    this.data = data;
    this.disk = disk;
    this.#log = openSync(logPath, 'a');
    this.onElected = onElected;
  }

  get isResponsive() {
    return this.isUp && !this.isPaused;
  }

  /** Resolves when the node is up or has refused to start. @param {Omit<import('./member.mjs').Spec, 'host'>} spec */
  async start(spec) {
    this.worker = new Worker(this.id, new URL('./member.mjs', import.meta.url), { log: this.#log });
    this.worker.onNotice = ({ leaderIn, installedSnapshot, violation }) => {
      if (typeof leaderIn === 'number') this.onElected(leaderIn);
      if (installedSnapshot) this.installedSnapshots++;
      if (violation !== undefined) this.violations.push(`${this.id}: ${violation}`);
    };
    void this.worker.exited.then(() => {
      this.isUp = false;
      this.isPaused = false;
      this.worker = undefined;
    });
    this.refusal = (await this.worker.attempt('start', [{ host: this.host, ...spec }], 60_000)).error;
    if (this.refusal === undefined) this.isUp = true;
    else await this.kill();
  }

  /**
   * Never rejects.
   * @template {keyof Methods} M
   * @param {M} method
   * @param {Parameters<Methods[M]>} args
   * @returns {Promise<import('../processes/worker.mjs').Reply<Awaited<ReturnType<Methods[M]>>>>}
   */
  async call(method, args, timeoutMs = 10_000) {
    if (this.isUp && this.worker !== undefined) return this.worker.attempt(method, args, timeoutMs);
    return { error: { code: 'DOWN', message: `${this.id} is down`, indeterminate: false } };
  }

  /** Resolves to whether a running process was ended by the signal. */
  async kill() {
    this.isUp = false;
    return (await this.worker?.kill())?.signal === 'SIGKILL';
  }

  /** @param {boolean} isPaused */
  setPaused(isPaused) {
    this.isPaused = isPaused;
    this.worker?.signal(isPaused ? 'SIGSTOP' : 'SIGCONT');
  }

  /** A graceful shutdown. */
  async stop() {
    await this.call('stop', []);
    return this.kill();
  }
}
