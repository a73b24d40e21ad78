import { execFile } from 'node:child_process';
import { chmodSync, chownSync, closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { familyOf, gone, isAlive, killFamily, reaped, signal, statusOf } from '../processes/family.mjs';
import { Program } from '../processes/program.mjs';
import { catalog } from './catalog.mjs';
import { locate } from './install.mjs';
import { nobody, privileges } from './privileges.mjs';

/** @typedef {import('./catalog.mjs').Place} Place */
/** @typedef {import('./catalog.mjs').ServiceName} ServiceName */

/**
 * @typedef {object} ServiceOptions
 * @property {(place: Place) => string[]} [args]  Further arguments; most servers let the last one of a kind win.
 * @property {Record<string, string>} [files]  Content by path, relative to the server's folder, which it runs in. Written
 *   before the first start, over those that it would have.
 * @property {NodeJS.ProcessEnv} [env]  Further environment variables.
 * @property {string[]} [launcher]  A command that runs the server in its own process, such as `strace -D`.
 */

const readyWithinMs = 120_000;

/** One server on 127.0.0.1 with data of its own. */
export class Service {
  /** @type {ServiceName} */
  name;
  /** Its data, its files and its log. @type {string} */
  folder;
  /** All that it listens on. @type {readonly number[]} */
  ports;
  /** Its process, also of one that has ended. @type {import('../processes/family.mjs').ProcessStatus | undefined} */
  process;
  /** @type {ServiceOptions} */
  #options;

  /**
   * @param {ServiceName} name
   * @param {Place} place
   * @param {ServiceOptions} options
   */
  constructor(name, { folder, ports }, options) {
    this.name = name;
    this.folder = folder;
    this.ports = ports;
    this.#options = options;
  }

  /** For clients: a URL, or `host:port` of the DNS server. */
  get url() {
    return this.#server.url(this);
  }

  /** For clients. */
  get port() {
    return this.ports[0] ?? 0;
  }

  /** The last lines that it printed. */
  log() {
    return readFileSync(join(this.folder, 'server.log'), 'utf8').slice(-4_000);
  }

  /** Starts it on its data and ports, and waits until it answers. */
  async start() {
    const log = openSync(join(this.folder, 'server.log'), 'a');
    const { args, launcher = [] } = this.#options;
    const { file, env, loader = [] } = locate(this.name);
    const command = [...launcher, ...loader, file, ...this.#server.args(this), ...(args?.(this) ?? [])];
    const [first = file, ...rest] = [...privileges(this.#dropsRoot), ...command];
    const { child } = new Program(first, rest, {
      cwd: this.folder,
      env: { ...process.env, ...env, ...this.#options.env },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    child.unref();
    this.process = child.pid === undefined ? undefined : statusOf(child.pid);
    await this.#ready();
  }

  get isRunning() {
    return this.process !== undefined && isAlive(this.process);
  }

  /** Stops it gracefully and keeps its data. */
  async halt() {
    const { process: main } = this;
    if (main === undefined || !isAlive(main)) return;
    const family = familyOf(main.pid);
    signal(main.pid, 'SIGCONT');
    signal(main.pid, this.#server.stopSignal ?? 'SIGTERM');
    const ended = Promise.all(family.map(gone)).then(() => true);
    if ((await Promise.race([ended, sleep(30_000, false, { ref: false })])) === false) await this.kill();
  }

  /** SIGKILL, to its children too; resolves when none is left. Its data stay. */
  async kill() {
    const { process: main } = this;
    if (main === undefined) return;
    if (isAlive(main)) await killFamily(main.pid);
    // PostgreSQL refuses to start while the process in its pid file exists, even as a zombie.
    await reaped(main);
  }

  /** Starts it again on the same data and ports, after ending it when it runs. */
  async restart() {
    await this.halt();
    await this.start();
  }

  /** Ends it and removes its data. Idempotent. */
  async stop() {
    await this.halt();
    rmSync(this.folder, { recursive: true, force: true });
  }

  async [Symbol.asyncDispose]() {
    await this.stop();
  }

  /** Sends it, but not its children, a signal. @param {NodeJS.Signals} name */
  signal(name) {
    if (this.process !== undefined && isAlive(this.process)) signal(this.process.pid, name);
  }

  /** Writes its files and lets it create its data: once, before the first start. */
  async prepare() {
    const { prepare, files } = this.#server;
    if (this.#dropsRoot) chownSync(this.folder, nobody, nobody);
    if (prepare !== undefined) {
      const program = locate(this.name);
      const [file = '', ...args] = [...privileges(this.#dropsRoot), ...prepare(program)];
      const env = { ...process.env, ...program.env };
      await promisify(execFile)(file, args, { cwd: this.folder, env });
    }
    for (const [name, content] of Object.entries({ ...files?.(this), ...this.#options.files })) {
      const path = join(this.folder, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
      // PostgreSQL rejects a key that others can read.
      chmodSync(path, 0o600);
      if (this.#dropsRoot) chownSync(path, nobody, nobody);
    }
  }

  get #server() {
    return /** @type {import('./catalog.mjs').Server} */ (catalog[this.name].server);
  }

  get #dropsRoot() {
    return this.#server.refusesRoot === true && process.getuid?.() === 0;
  }

  async #ready() {
    const deadline = Date.now() + readyWithinMs;
    const program = locate(this.name);
    while (!(await this.#server.isReady(this, program))) {
      if (!this.isRunning) throw new Error(`${this.name} exited during its start:\n${this.log()}`);
      if (Date.now() > deadline) throw new Error(`${this.name} does not answer on port ${this.port}:\n${this.log()}`);
      await sleep(50);
    }
  }
}
