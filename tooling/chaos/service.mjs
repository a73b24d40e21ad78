// Services that use `joinCluster`: three machines with two processes each, and a replica without a member.
import { openSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../processes/ports.mjs';
import { Worker } from '../processes/worker.mjs';
import { Orders } from './orders.mjs';

const ids = ['a', 'b', 'c'];
const BLOCK_MS = 8_000;
const MAX_STALL_MS = 10_000;
/** Well below the stall, which it would otherwise outlast without any renewal. */
const SHORT_TTL_MS = 4_000;
const DEFAULT_TTL_MS = 10_000;
/** Several times the longest delay of an order. */
const TIMERS_WITHIN_MS = 30_000;

/** The socket that listens on a port of IPv4, as a link in `/proc/PID/fd` names it. @param {number} port */
function listenerOn(port) {
  const rows = readFileSync('/proc/net/tcp', 'utf8')
    .split('\n')
    .map((line) => line.trim().split(/\s+/));
  const listening = '0A';
  const row = rows.find(
    ([, local = '', , state]) => state === listening && Number.parseInt(local.slice(-4), 16) === port,
  );
  return `socket:[${row?.[9]}]`;
}

/** One service across its restarts. It counts and places orders all the time, and holds a lock of its own. */
class Service {
  /** @type {Worker<import('./service-process.mjs').Methods> | undefined} */
  #worker;
  #starts = 0;
  /** The count that was last acknowledged, and by how much the real one may be higher. */
  counted = 0;
  inDoubt = 0;
  /** @type {Promise<unknown>} */
  load = Promise.resolve();
  isLoaded = false;

  /** @param {string} name @param {import('@raft/node').JoinOptions} options @param {string} logPath @param {Pick<ServiceChaos, 'orders' | 'violations'>} scene */
  constructor(name, options, logPath, { orders, violations }) {
    this.name = name;
    this.options = options;
    this.log = openSync(logPath, 'a');
    this.orders = orders;
    this.violations = violations;
  }

  get worker() {
    return /** @type {Worker<import('./service-process.mjs').Methods>} */ (this.#worker);
  }

  get ownLock() {
    return `${this.name}/${this.#starts}`;
  }

  /** Whether this process listens on its member's admin port. Open files would not tell: PostgreSQL's store has none. */
  get runsMember() {
    const folder = `/proc/${this.worker.child.pid}/fd`;
    const { adminPort } = /** @type {{ adminPort?: number }} */ (this.options);
    if (adminPort === undefined) return false;
    const listener = listenerOn(adminPort);
    return readdirSync(folder).some((descriptor) => {
      try {
        return readlinkSync(join(folder, descriptor)) === listener;
      } catch {
        return false;
      }
    });
  }

  async start() {
    this.#starts++;
    this.#worker = new Worker(this.name, new URL('./service-process.mjs', import.meta.url), { log: this.log });
    await this.worker.call('join', this.options);
    await this.worker.call('lock', this.ownLock, DEFAULT_TTL_MS);
    this.isLoaded = true;
    this.load = Promise.all([this.#count(), this.#order()]);
  }

  async #count() {
    for (const { worker } = this; this.isLoaded; await sleep(20)) {
      const { value, error } = await worker.attempt('count', [this.name]);
      if (error !== undefined) {
        this.inDoubt++;
        if (this.isLoaded) this.violations.push(`a write of ${this.name} failed: ${error.message}`);
        if (!worker.isRunning) return;
      } else {
        this.audit(value - 1);
        [this.counted, this.inDoubt] = [value, 0];
      }
    }
  }

  async #order() {
    for (const { worker } = this; this.isLoaded && worker.isRunning; await sleep(50)) {
      const order = this.orders.next();
      const { error } = await worker.attempt('place', [order]);
      if (error === undefined) this.orders.acknowledged.add(order.id);
      else if (this.isLoaded) this.violations.push(`an order of ${this.name} failed: ${error.message}`);
    }
  }

  /** @param {number} count */
  audit(count) {
    if (count >= this.counted && count <= this.counted + this.inDoubt) return;
    this.violations.push(`the count of ${this.name} is ${count}, but ${this.counted} was acknowledged`);
  }

  /** @param {'kill' | 'stop'} how */
  async end(how) {
    this.isLoaded = false;
    if (how === 'stop') await this.load.then(() => this.worker.call('stop'));
    await Promise.all([this.#worker?.kill(), this.load]);
  }
}

/** @typedef {(scene: ServiceChaos) => Promise<void>} ServiceFault */

/** @type {Record<string, ServiceFault>} */
export const serviceFaults = {
  /** Each service in turn, over the rounds. No election, and no lock is lost. */
  async 'blocked-loop'(scene) {
    const victim = scene.nextToBlock();
    const [name, terms] = [`blocked/${scene.rounds.length}`, await scene.terms()];
    await victim.worker.call('lock', name, SHORT_TTL_MS);
    const { isHeld, isValid } = await victim.worker.call('check', name, BLOCK_MS);
    if (!isHeld || !isValid) scene.violations.push(`${victim.name} lost its lock in a stall`);
    if ((await scene.terms()) !== terms) scene.violations.push(`a stall of ${victim.name} caused an election`);
  },

  async 'hung-host'(scene) {
    const [victim, next] = /** @type {[Service, Service]} */ (scene.dice.shuffle(scene.services));
    const name = `hung/${scene.rounds.length}`;
    await victim.worker.call('lock', name, SHORT_TTL_MS);
    const [{ blockedAt, isHeld, isValid }, passedAt] = await Promise.all([
      victim.worker.call('check', name, MAX_STALL_MS + SHORT_TTL_MS + 1_000),
      next.worker.call('lock', name, DEFAULT_TTL_MS),
    ]);
    const tookMs = passedAt - blockedAt;
    if (isHeld || isValid) scene.violations.push(`${victim.name} still had its lock after it hung`);
    if (tookMs < MAX_STALL_MS || tookMs > MAX_STALL_MS + SHORT_TTL_MS)
      scene.violations.push(`the lock of ${victim.name} passed on ${tookMs} ms after it hung`);
    await victim.end('stop');
    await victim.start();
  },

  'killed-host': (scene) => scene.replaceHosts('kill'),
  'reloaded-host': (scene) => scene.replaceHosts('stop'),
};

export class ServiceChaos {
  /** @type {Service[]} */
  services = [];
  /** @type {string[]} */
  violations = [];
  /** @type {string[]} */
  rounds = [];
  orders = new Orders();
  /** @type {number[]} */
  #adminPorts = [];
  #blocked = 0;

  /** @param {import('./plan.mjs').Dice} dice @param {import('./records.mjs').Records} records */
  constructor(dice, records) {
    this.dice = dice;
    this.records = records;
  }

  /** @param {string} folder @param {{ stores: import('./stores.mjs').Stores, transport: string }} stack */
  async start(folder, { stores, transport }) {
    const ports = await freePorts(6);
    this.#adminPorts = ports.slice(3);
    const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[i]}`);
    const configOf = (/** @type {number} */ slot) =>
      /** @type {Partial<import('@raft/config').Config>} */ ({
        storage: stores.configOf(slot),
        transport: { type: transport },
      });
    /** @param {string} name @param {import('@raft/node').JoinOptions} options */
    const service = (name, options) =>
      new Service(name, { ...options, maxStallMs: MAX_STALL_MS }, this.records.logOf(name), this);
    this.services = ids.flatMap((id, i) =>
      [1, 2].map((n) =>
        service(`${id}${n}`, { id, peers, dir: join(folder, id), adminPort: this.#adminPorts[i], config: configOf(i) }),
      ),
    );
    await Promise.all(this.services.map((one) => one.start()));
    const replica = service('replica', { endpoints: this.#adminPorts.map((port) => `127.0.0.1:${port}`) });
    this.services.push(replica);
    await replica.start();
  }

  /** @param {string} name */
  async runRound(name) {
    await serviceFaults[name]?.(this);
    for (const service of this.services) {
      const { isHeld, isValid } = await service.worker.call('check', service.ownLock, 0);
      if (!isHeld || !isValid) throw new Error(`${service.name} has lost its own lock`);
    }
    this.rounds.push(name);
  }

  /** Returns the number of acknowledged writes. */
  async finish() {
    for (const service of this.services) service.isLoaded = false;
    await Promise.all(this.services.map(({ load }) => load));
    for (const service of this.services) service.audit(await service.worker.call('get', service.name));
    const [auditor] = /** @type {[Service]} */ (this.services);
    this.violations.push(...this.orders.violations(await auditor.worker.call('traces', TIMERS_WITHIN_MS)));
    return this.services.reduce((sum, { counted }) => sum + counted, 0);
  }

  nextToBlock() {
    // The step is prime to the number of services, and soon reaches every machine.
    return /** @type {Service} */ (this.services[(2 * this.#blocked++) % this.services.length]);
  }

  /** The highest term among the members. */
  async terms() {
    const termAt = async (/** @type {number} */ port) => {
      const response = await fetch(`http://127.0.0.1:${port}/consensus/status`);
      const { term } = /** @type {import("@raft/admin-http").NodeStatus} */ (await response.json()).stats;
      if (!(term > 0)) throw new Error(`the member at ${port} has not reported its term`);
      return term;
    };
    return Math.max(...(await Promise.all(this.#adminPorts.map(termAt))));
  }

  /** Ends the processes that run one to all members, and starts them again once the others have taken over. @param {'kill' | 'stop'} how */
  async replaceHosts(how) {
    const hosts = this.dice.shuffle(this.services.filter((service) => service.runsMember));
    if (hosts.length !== ids.length) throw new Error(`the members run in ${hosts.map(({ name }) => name)}`);
    const victims = hosts.slice(0, 1 + this.dice.int(hosts.length));
    this.records.note(`${how}: ${victims.map(({ name }) => name)}`);
    await Promise.all(victims.map((victim) => victim.end(how)));
    await sleep(3_000);
    await Promise.all(victims.map((victim) => victim.start()));
  }
}
