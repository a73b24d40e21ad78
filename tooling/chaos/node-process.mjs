import { fork } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';

/**
 * @typedef {import('./member.mjs').Methods} Methods
 * @typedef {{ code: string, message: string, indeterminate: boolean }} Failure
 * @typedef {{ id?: number, value?: unknown, error?: Failure, leaderIn?: number, installedSnapshot?: true,
 *   violation?: string }} Message
 */
/**
 * @template T
 * @typedef {{ value: T, error?: undefined } | { value?: undefined, error: Failure }} Reply
 */

/** The parent's handle on a node, across its restarts. */
export class NodeProcess {
  /** @type {import('node:child_process').ChildProcess | undefined} */
  child;
  /** Why the last start was refused. @type {Failure | undefined} */
  refusal;
  isUp = false;
  isPaused = false;
  installedSnapshots = 0;
  /** What the application on the node has seen go wrong. @type {string[]} */
  violations = [];
  /** The port of its proxy, which the other nodes dial. */
  port = 0;
  /** @type {Map<number, (message: Message) => void>} */
  #pending = new Map();
  #lastId = 0;

  #log;

  /**
   * @param {{ id: string, host: string, data: string, disk: string | undefined, logPath: string }} place
   *   `disk` is the mount point of a small file system that the node has for itself.
   * @param {(term: number) => void} onElected
   */
  constructor({ id, host, data, disk, logPath }, onElected) {
    this.id = id;
    this.host = host;
    this.data = data;
    this.disk = disk;
    this.#log = openSync(logPath, 'a');
    this.onElected = onElected;
  }

  get isResponsive() {
    return this.isUp && !this.isPaused;
  }

  /** Resolves when the node is up or has refused to start. @param {object} spec see member.mjs */
  async start(spec) {
    const args = [JSON.stringify({ host: this.host, ...spec })];
    const child = fork(new URL('./member.mjs', import.meta.url), args, {
      stdio: ['ignore', 'ignore', this.#log, 'ipc'],
    });
    this.child = child;
    child.on('message', (/** @type {Message} */ message) => {
      if (message.leaderIn !== undefined) this.onElected(message.leaderIn);
      if (message.installedSnapshot) this.installedSnapshots++;
      if (message.violation !== undefined) this.violations.push(`${this.id}: ${message.violation}`);
      if (message.id !== undefined) this.#pending.get(message.id)?.(message);
    });
    child.on('close', (code, signal) => {
      this.isUp = false;
      this.isPaused = false;
      this.child = undefined;
      const error = { code: 'EXITED', message: `the process ended with ${signal ?? code}`, indeterminate: true };
      for (const resolve of this.#pending.values()) resolve({ error });
    });
    this.refusal = (await this.#reply(0, 60_000)).error;
    if (this.refusal === undefined) this.isUp = true;
    else await this.kill();
  }

  /**
   * Never rejects.
   * @template {keyof Methods} M
   * @param {M} method
   * @param {Parameters<Methods[M]>} args
   * @returns {Promise<Reply<Awaited<ReturnType<Methods[M]>>>>}
   */
  async call(method, args, timeoutMs = 10_000) {
    if (!this.isUp) return { error: { code: 'DOWN', message: `${this.id} is down`, indeterminate: false } };
    const id = ++this.#lastId;
    this.child?.send({ id, method, args }, () => {});
    return /** @type {Reply<Awaited<ReturnType<Methods[M]>>>} */ (await this.#reply(id, timeoutMs));
  }

  /** Resolves to whether a running process was ended by the signal. */
  async kill() {
    if (this.child === undefined) return false;
    this.isUp = false;
    const closed = once(this.child, 'close');
    this.child.kill('SIGKILL');
    return (await closed)[1] === 'SIGKILL';
  }

  /** @param {boolean} isPaused */
  setPaused(isPaused) {
    this.isPaused = isPaused;
    this.child?.kill(isPaused ? 'SIGSTOP' : 'SIGCONT');
  }

  /** A graceful shutdown. */
  async stop() {
    await this.call('stop', []);
    return this.kill();
  }

  /** @param {number} id @param {number} timeoutMs @returns {Promise<Message>} */
  #reply(id, timeoutMs) {
    return new Promise((resolve) => {
      const finish = (/** @type {Message} */ message) => {
        clearTimeout(timer);
        this.#pending.delete(id);
        resolve(message);
      };
      const error = { code: 'NO_REPLY', message: `${this.id} did not reply`, indeterminate: true };
      const timer = setTimeout(finish, timeoutMs, { error });
      this.#pending.set(id, finish);
    });
  }
}
