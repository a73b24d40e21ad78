import { deepStrictEqual } from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../processes/until.mjs';

/** @typedef {import('../../processes/cluster.mjs').Cluster<import('./member.mjs').MemberMethods>} Cluster */

const writers = 6;

/** Clients that write through all members while these are replaced. */
export class LoadedCluster {
  /** The version of every key whose write was acknowledged. @type {Map<string, number>} */
  acknowledged = new Map();
  /** Writes that failed, or whose outcome is unknown. */
  unacknowledged = 0;
  #cluster;
  /** Acknowledged writes by the id of each member that has started. @type {Map<string, number>} */
  #serving;
  /** @type {Promise<void>[]} */
  #writers = [];
  #isWriting = false;

  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.#cluster = cluster;
    this.#serving = new Map(cluster.ids.map((id) => [id, 0]));
  }

  /** @param {string} id */
  member(id) {
    return this.#cluster.member(id);
  }

  /**
   * @param {string} id
   * @param {string} checkout
   */
  async start(id, checkout) {
    await this.#cluster.start(id, { checkout });
    this.#serving.set(id, 0);
  }

  /**
   * @param {string} id
   * @param {'graceful' | 'SIGKILL'} how
   */
  async stop(id, how) {
    this.#serving.delete(id);
    if (how === 'graceful') await this.member(id).call('stop');
    await this.#cluster.kill(id);
  }

  /** @param {string} id */
  makeLeader(id) {
    return this.until(`${id} is leader`, async () => {
      if ((await this.member(id).call('status')).role === 'leader') return true;
      // Rejected while there is no leader or the target lags; the next attempt tells.
      await this.member(id).attempt('transfer', [id]);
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
    const { ids } = this.#cluster;
    const states = await Promise.all(ids.map((id) => this.member(id).call('entries')));
    for (const [i, id] of ids.entries()) {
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
    await until(what, holds, { everyMs: 50 }).catch(async (error) => {
      const replies = await Promise.all(this.#cluster.ids.map((id) => this.member(id).attempt('status', [], 5_000)));
      throw new Error([error.message, ...replies.map((reply) => reply.value?.why ?? reply.error?.message)].join('\n'));
    });
  }

  async close() {
    this.#isWriting = false;
    await this.#cluster.stop();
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
