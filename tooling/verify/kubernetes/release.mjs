import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../processes/until.mjs';
import { runProgram } from '../../services/index.mjs';
import { ask } from './http.mjs';
import { core } from './pod.mjs';

/** Shorter waits than the chart's defaults. Everything else is as a user gets it. */
const quick = [
  'image.repository=raft',
  'minReadySeconds=1',
  'preStopSeconds=1',
  'config.consensus.discovery.remove_unlisted_after=5s',
  'config.consensus.autopilot.stabilization_time=1s',
];

/** One installation of the chart, with clients that write to it all the time. */
export class Release {
  /** The keys whose writes were acknowledged. @type {string[]} */
  acknowledged = [];
  /** The longest time without an acknowledged write, until it is reset. */
  longestGapMs = 0;
  #lastWriteAt = 0;
  #isWriting = false;
  #uuid = '';
  /** @type {Record<string, string> | undefined} */
  #secret;

  /** @param {import('./kubelet.mjs').Kubelet} kubelet @param {string} name */
  constructor(kubelet, name) {
    this.kubelet = kubelet;
    this.name = name;
  }

  get pods() {
    return this.kubelet.podsOf(this.name);
  }

  /** @param {string[]} args */
  kubectl(...args) {
    const { api, folder } = this.kubelet;
    return runProgram('kubectl', [`--kubeconfig=${api.kubeconfig}`, `--cache-dir=${folder}/cache`, ...args]);
  }

  /** @param {'install' | 'upgrade'} verb @param {string[]} values */
  helm(verb, ...values) {
    return this.helmWith({ verb, reusesValues: verb === 'upgrade' }, ...values);
  }

  /** @param {{ verb: string, reusesValues?: boolean, chart?: string }} how @param {string[]} values */
  helmWith({ verb, reusesValues = false, chart = 'deploy/helm/raft' }, ...values) {
    const { api, root } = this.kubelet;
    const sets = [...quick, ...values].map((value) => `--set=${value}`);
    if (reusesValues) sets.push('--reuse-values');
    return runProgram('helm', [`--kubeconfig=${api.kubeconfig}`, verb, this.name, resolve(root, chart), ...sets]);
  }

  /** After a restore or recovery, the pods are a new cluster. @param {string[]} kept the writes that it must have */
  expectSuccessor(kept) {
    this.acknowledged = kept;
    this.#uuid = '';
  }

  /** @param {string} what @param {() => Promise<boolean> | boolean} holds */
  until(what, holds) {
    const check = () => {
      if (this.kubelet.problems.length > 0) throw new Error(this.kubelet.problems.join('; '));
      return holds();
    };
    return until(what, check, { timeoutMs: 240_000, everyMs: 250 });
  }

  /** @param {string} key */
  async token(key) {
    this.#secret ??= await this.kubelet.secret(this.name);
    return this.#secret[key] ?? '';
  }

  /**
   * A response of a pod's admin API; undefined for an error.
   * @param {import('./pod.mjs').Pod} pod @param {string} route @param {object} [body] makes it a POST
   */
  async admin({ ip, isSecure }, route, body) {
    const { status, text } = await ask({
      host: ip,
      port: 8_080,
      path: `/consensus/${route}`,
      token: await this.token(['status', 'why'].includes(route) ? 'metrics-token' : 'admin-token'),
      isSecure,
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    return status === 200 ? JSON.parse(text) : undefined;
  }

  /** Runs `change`, and waits until these pods have been replaced. @param {() => Promise<unknown>} change */
  async replacing(change, old = this.pods) {
    await change();
    await this.until('the old pods are gone', () => !this.pods.some((pod) => old.includes(pod)));
  }

  /**
   * Waits until this many pods are ready and are the only members, all voters at their present addresses. Then checks
   * that they are the cluster that was first formed, take writes, and each have every acknowledged one.
   * @param {number} size
   */
  async settles(size) {
    await this.until(`${size} pods are the voters`, async () => {
      const { pods } = this;
      if (pods.length !== size || !pods.every(({ isReady }) => isReady)) return false;
      const wanted = pods.map(({ name, ip }) => `${name} ${ip}`).join();
      const seen = await Promise.all(pods.map((pod) => this.admin(pod, 'configuration')));
      return seen.every((response) => {
        const { members = [], voters = [], oldVoters, origin } = response?.configuration ?? {};
        this.#uuid ||= origin ?? '';
        if (origin !== undefined && origin !== this.#uuid) throw new Error(`a second cluster exists: ${origin}`);
        const found = members.map((/** @type {any} */ { id, address }) => `${id} ${address}`).join();
        return found === wanted && voters.length === size && oldVoters === null;
      });
    });
    await this.until('the cluster is recorded', async () => {
      const { data } = await this.kubelet.api.call('GET', `${core}/configmaps/${this.name}-bootstrap`);
      return this.#uuid !== '' && data?.cluster === this.#uuid;
    });
    this.#startWriting();
    const before = this.acknowledged.length;
    await this.until('writes are acknowledged', () => this.acknowledged.length > before + 5);
    for (const pod of this.pods) await this.#checkWrites(pod);
    if (this.kubelet.problems.length > 0) throw new Error(this.kubelet.problems.join('; '));
  }

  #startWriting() {
    if (this.#isWriting) return;
    this.#isWriting = true;
    this.#lastWriteAt = performance.now();
    for (const client of ['a', 'b', 'c']) void this.#write(client);
  }

  /** Like a client of the Service: through any ready pod. @param {string} client */
  async #write(client) {
    for (let n = 0; ; n++) {
      await sleep(100);
      const ready = this.pods.filter(({ isReady }) => isReady);
      const pod = ready[n % ready.length];
      if (pod === undefined) continue;
      const key = `${client}-${n}`;
      if (!(await this.admin(pod, 'apply', { type: 'set', payload: { key, value: key } }))) continue;
      this.acknowledged.push(key);
      this.longestGapMs = Math.max(this.longestGapMs, Math.round(performance.now() - this.#lastWriteAt));
      this.#lastWriteAt = performance.now();
    }
  }

  /** @param {import('./pod.mjs').Pod} pod */
  async #checkWrites(pod) {
    const { name } = pod;
    const missing = new Set(this.acknowledged);
    let page = {};
    await this.until(`${name} has listed its keys`, async () => {
      const response = await this.admin(pod, 'read', { query: { type: 'range', limit: 1_000, ...page } });
      if (response === undefined) return false;
      const { entries, next } = response.value;
      for (const { key, value } of entries) if (key === value) missing.delete(key);
      page = { after: next };
      return !next;
    });
    if (missing.size > 0)
      throw new Error(`${name} lacks ${missing.size} acknowledged writes, such as ${[...missing][0]}`);
  }
}
