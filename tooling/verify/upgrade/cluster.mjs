import { deepStrictEqual } from 'node:assert';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { WorkerProcess } from '../../bench/lib/worker-process.mjs';

/** @typedef {WorkerProcess<import('./member.mjs').MemberMethods>} Member */
/** @typedef {Omit<import('./member.mjs').MemberPlan, 'checkout' | 'self'>} ClusterPlan */

const deadlineMs = 60_000;
const writers = 6;

/** Members in processes of their own, and clients that write through all of them while they are replaced. */
export class Cluster {
  /** The version of every key whose write was acknowledged. @type {Map<string, number>} */
  acknowledged = new Map();
  /** Writes that failed, or whose outcome is unknown. */
  unacknowledged = 0;
  #plan;
  /** @type {Map<string, Member>} */
  #members = new Map();
  /** Acknowledged writes by the id of each member that has started. @type {Map<string, number>} */
  #serving = new Map();
  /** @type {Promise<void>[]} */
  #writers = [];
  #isWriting = false;

  /** @param {ClusterPlan} plan */
  constructor(plan) {
    this.#plan = plan;
  }

  /** @param {string} id */
  member(id) {
    const member = this.#members.get(id);
    if (member === undefined) throw new Error(`${id} is not running`);
    return member;
  }

  /**
   * @param {string} id
   * @param {string} checkout
   */
  async start(id, checkout) {
    const self = this.#plan.peers.find((peer) => peer.id === id);
    if (self === undefined) throw new Error(`${id} is not a member`);
    this.#members.set(id, new WorkerProcess(id, new URL('./member.mjs', import.meta.url)));
    const started = this.member(id).call('start', {
      ...this.#plan,
      checkout,
      self,
      folder: join(this.#plan.folder, id),
    });
    const late = sleep(deadlineMs, true, { ref: false });
    if (await Promise.race([started, late])) throw new Error(`${id} did not start within ${deadlineMs} ms`);
    this.#serving.set(id, 0);
  }

  /**
   * @param {string} id
   * @param {'graceful' | 'SIGKILL'} how
   */
  async stop(id, how) {
    const member = this.member(id);
    this.#serving.delete(id);
    if (how === 'graceful') await member.call('stop');
    await member.kill();
    this.#members.delete(id);
  }

  /** @param {string} id */
  makeLeader(id) {
    return this.until(`${id} is leader`, async () => {
      if ((await this.member(id).call('status')).role === 'leader') return true;
      // Rejected while there is no leader or the target lags; the next attempt tells.
      await this.member(id)
        .call('transfer', id)
        .catch(() => undefined);
      return false;
    });
  }

  /** Waits until every running member has acknowledged further writes. */
  progress() {
    const before = new Map(this.#serving);
    return this.until('every member acknowledges writes', async () =>
      [...before].every(([id, count]) => (this.#serving.get(id) ?? 0) >= count + 50),
    );
  }

  startWrites() {
    this.#isWriting = true;
    this.#writers = Array.from({ length: writers }, (_, writer) => this.#write(writer));
  }

  async stopWrites() {
    this.#isWriting = false;
    await Promise.all(this.#writers);
  }

  /** Throws unless every member has every write that was acknowledged before the call. */
  async checkAcknowledged() {
    const acknowledged = [...this.acknowledged];
    const states = await Promise.all([...this.#members.values()].map((member) => member.call('entries')));
    for (const [i, id] of [...this.#members.keys()].entries()) {
      const stored = new Map(states[i]?.map((entry) => [entry.key, entry]));
      const lost = acknowledged.filter(
        ([key, version]) => stored.get(key)?.version !== version || stored.get(key)?.value !== key,
      );
      if (lost.length > 0)
        throw new Error(`${id} lost or changed ${lost.length} acknowledged writes, first ${lost[0]}`);
    }
    return states;
  }

  /** Throws unless, besides, all members have the same state. The writes must have stopped. */
  async checkAgreement() {
    const [first, ...others] = await this.checkAcknowledged();
    for (const other of others) deepStrictEqual(other, first, 'the members have different states');
  }

  /**
   * @param {string} what
   * @param {() => Promise<boolean>} holds
   */
  async until(what, holds) {
    const deadline = Date.now() + deadlineMs;
    while (!(await holds())) {
      if (Date.now() > deadline) {
        const states = await Promise.all([...this.#members.values()].map((member) => member.call('status')));
        throw new Error(`timed out waiting until ${what}:\n${states.map(({ why }) => why).join('\n')}`);
      }
      await sleep(50);
    }
  }

  async close() {
    this.#isWriting = false;
    await Promise.all([...this.#members.values()].map((member) => member.kill()));
    await this.stopWrites();
  }

  /** @param {number} writer */
  async #write(writer) {
    for (let n = 0; this.#isWriting; n++) {
      const ids = [...this.#serving.keys()];
      const id = ids[(writer + n) % ids.length] ?? '';
      const key = `${writer}/${n}`;
      try {
        this.acknowledged.set(key, await this.member(id).call('set', key));
        const count = this.#serving.get(id);
        if (count !== undefined) this.#serving.set(id, count + 1);
      } catch {
        this.unacknowledged++;
      }
      await sleep(5);
    }
  }
}
