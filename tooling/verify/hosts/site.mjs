import { openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { Worker } from '../../processes/worker.mjs';
import { Ledger } from './ledger.mjs';

/**
 * @typedef {object} Plan
 * @property {string} checkout  Whose build runs on the hosts.
 * @property {string} [lastRelease]  The built checkout of the last release, if a situation needs it.
 * @property {string} transport
 * @property {string} logs  The folder for each host's output.
 * @typedef {Worker<import('./application.mjs').Application>} Application
 */

/** After this time, something counts as "never". It is no test of speed. */
export const limitMs = 90_000;
const settleMs = 2_500;
export const replica = 'replica';

/** @param {number} ms */
const seconds = (ms) => `${(ms / 1_000).toFixed(2)} s`;

/** The processes on the hosts of one situation, and what is measured of them. */
export class Site {
  ledger = new Ledger();
  /** The lines of the report. @type {string[]} */
  lines = [];
  /** The running applications, by host. @type {Map<string, Application>} */
  applications = new Map();
  /** The hosts of the members. @type {string[]} */
  members = [];
  /** @type {Map<string, Program>} */
  #programs = new Map();
  /** @type {Map<string, () => Program>} */
  #launchers = new Map();

  /** @param {Plan} plan @param {import('./network.mjs').Network} network @param {import('./name-service.mjs').NameService} dns */
  constructor(plan, network, dns) {
    this.plan = plan;
    this.network = network;
    this.dns = dns;
  }

  /** Makes the hosts of three members and a replica, and publishes the members' names. */
  async addHosts(members = ['a', 'b', 'c']) {
    this.members = members;
    for (const [i, host] of [...members, replica].entries()) this.network.add(host, 11 + i);
    await this.dns.publish(members);
  }

  /** All hosts that run an application, and so write. */
  get writers() {
    return [...this.applications.keys()];
  }

  /** Starts the application on a host, now and at each `start`. @param {string} host @param {import('@raft/node').JoinOptions} options */
  deployApplication(host, options, checkout = this.plan.checkout) {
    const log = this.#logOf(host);
    this.#launchers.set(host, () => {
      const settings = { execPath: 'nsenter', execArgv: this.network.nodeOn(host), env: this.#envOf(host), log };
      /** @type {Application} */
      const application = new Worker(host, new URL('application.mjs', import.meta.url), settings);
      application.onNotice = (notice) =>
        this.ledger.record(host, /** @type {import('./ledger.mjs').Notice} */ (notice));
      this.applications.set(host, application);
      void application.attempt('run', [checkout, options]).then(({ error }) => {
        if (error !== undefined && error.code !== 'EXITED') this.lines.push(`${host} has failed: ${error.message}`);
      });
      return application;
    });
    this.start(host);
  }

  /** Runs `raft start` on a host, now and at each `start`. @param {string} host @param {string} file @param {NodeJS.ProcessEnv} [env] */
  deployServer(host, file, env) {
    const log = this.#logOf(host);
    this.#launchers.set(host, () => this.#command(host, ['start', '-c', file], env, ['ignore', log, log]));
    this.start(host);
  }

  /** @param {string} host */
  start(host) {
    const launch = this.#launchers.get(host);
    if (launch === undefined) throw new Error(`nothing is deployed on ${host}`);
    this.#programs.set(host, launch());
  }

  /** @param {string} host */
  async kill(host) {
    this.applications.delete(host);
    await this.#programs.get(host)?.kill();
    this.ledger.holders.delete(host);
  }

  /** Restarts hosts together, each with a new address. @param {Record<string, number>} numbers by host */
  async move(numbers) {
    const hosts = Object.keys(numbers);
    for (const host of hosts) this.network.disconnect(host);
    await Promise.all(hosts.map((host) => this.kill(host)));
    for (const [host, number] of Object.entries(numbers)) this.network.setNumber(host, number);
    await this.dns.publish(this.members);
    for (const host of hosts) this.network.connect(host);
    for (const host of hosts) this.start(host);
  }

  /** Restarts all members, each with the address of the next. */
  swapAddresses() {
    const [first = 0, ...others] = this.members.map((host) => this.network.numberOf(host));
    return this.move(Object.fromEntries(this.members.map((host, i) => [host, others[i] ?? first])));
  }

  /** Starts the `raft` command on a host. @param {string} host @param {string[]} args @param {NodeJS.ProcessEnv} [env] */
  raft = (host, args, env) => this.#command(host, args, env, ['ignore', 'pipe', 'pipe']);

  /** @param {string} host */
  applicationOn(host) {
    const application = this.applications.get(host);
    if (application === undefined) throw new Error(`no application runs on ${host}`);
    return application;
  }

  /** Waits until all applications name the same leader. */
  async roles() {
    const agreed = async () => {
      const replies = await Promise.all(
        [...this.applications.values()].map((one) => one.attempt('leader', [], limitMs)),
      );
      const leaders = new Set(replies.map(({ value }) => value));
      return leaders.size === 1 && [...leaders][0];
    };
    const leader = String(await until('all hosts know the leader', agreed, { timeoutMs: limitMs }));
    const [follower = '', other = ''] = this.members.filter((host) => host !== leader);
    return { leader, follower, other, survivors: this.writers.filter((host) => host !== leader) };
  }

  /** Lets the cluster run undisturbed for a moment, in which members store their peers' addresses and connections recover. */
  settle = () => sleep(settleMs);

  /** Waits until each host has a write acknowledged that it began after this call, and reports that time. @param {string} event */
  async resumes(event, hosts = this.writers) {
    const since = Date.now();
    // Otherwise the time would include the pause until the next regular write.
    for (const host of hosts) void this.applicationOn(host).attempt('write', []);
    const timesOf = () => hosts.map((host) => this.ledger.firstWriteAt(host, since) - since);
    await until(event, () => timesOf().every(Number.isFinite), { timeoutMs: limitMs }).catch(() => {
      const stuck = hosts.filter((_, i) => !Number.isFinite(timesOf()[i]));
      throw new Error(`${event}: no write on ${stuck.join(', ')} within ${limitMs / 1_000} s`);
    });
    const ms = Math.max(...timesOf());
    this.report(event, ms);
    return ms;
  }

  /** Reports how long something takes, and throws if it fails or never ends. @param {string} what @param {Promise<unknown>} work */
  async finishes(what, work, withinMs = limitMs) {
    const since = performance.now();
    await Promise.race([
      work,
      new Promise((_, reject) => setTimeout(reject, withinMs, new Error(`${what}: not within ${seconds(withinMs)}`))),
    ]);
    const ms = performance.now() - since;
    this.report(what, ms);
    return ms;
  }

  /** @param {string} what @param {number} ms */
  report(what, ms) {
    this.lines.push(`${seconds(ms).padStart(8)}  ${what}`);
  }

  /** @param {string} host @param {string[]} args @param {NodeJS.ProcessEnv | undefined} env @param {import('node:child_process').StdioOptions} stdio */
  #command(host, args, env, stdio) {
    const command = [...this.network.nodeOn(host), join(this.plan.checkout, 'packages/cli/dist/cli.js'), ...args];
    const cwd = this.network.folderOf(host);
    return new Program('nsenter', command, { cwd, env: { ...process.env, ...this.#envOf(host), ...env }, stdio });
  }

  /** @param {string} host */
  #envOf = (host) => ({ HOME: this.network.folderOf(host), RAFT_TRANSPORT__TYPE: this.plan.transport });

  /** @param {string} host */
  #logOf = (host) => openSync(join(this.plan.logs, `${host}.log`), 'a');
}
