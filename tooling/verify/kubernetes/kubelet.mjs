import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { core, Pod } from './pod.mjs';

/** Stands in for the scheduler, the kubelet and the volumes of one machine. Every pod gets addresses that none had before. */
export class Kubelet {
  /** What went wrong with pods: crashes, failed liveness probes, forced stops. @type {string[]} */
  problems = [];
  /** Whether the first address of new pods is IPv6. */
  prefersIpv6 = false;
  /** While true, new pods get empty directories instead of their volumes. */
  hidesVolumes = false;
  /** @type {Set<Pod>} */
  #running = new Set();
  #seen = new Set();

  /** @param {import('../../services/kubernetes.mjs').Kubernetes} api @param {string} root @param {string} folder */
  constructor(api, root, folder) {
    this.api = api;
    this.root = root;
    this.folder = folder;
  }

  /** @param {string} release */
  podsOf(release) {
    return [...this.#running]
      .filter(({ name }) => name.startsWith(`${release}-`))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** Runs until the process ends. */
  async run() {
    await this.api.call('POST', '/api/v1/nodes', { metadata: { name: 'node' } });
    for (; ; await sleep(250)) {
      const { items } = await this.api.call('GET', `${core}/pods`);
      for (const object of items) {
        if (!this.#seen.has(object.metadata.uid) && (await this.#isSchedulable(object))) this.#start(object);
      }
      for (const pod of this.#running) {
        const object = items.find((/** @type {any} */ { metadata }) => metadata.uid === pod.uid);
        pod.isDeleted = object === undefined || object.metadata.deletionTimestamp !== undefined;
      }
    }
  }

  /** A new claim of the same name is a new directory. @param {string} claim */
  async volumeOf(claim) {
    if (this.hidesVolumes) return join(this.folder, `empty-${claim}`);
    return join(this.folder, (await this.api.call('GET', `${core}/persistentvolumeclaims/${claim}`)).metadata.uid);
  }

  /** A pod is not scheduled while its claim is missing or being deleted. @param {any} object */
  async #isSchedulable({ spec }) {
    const { claimName } = spec.volumes.find(
      (/** @type {any} */ one) => one.persistentVolumeClaim,
    ).persistentVolumeClaim;
    const claim = await this.api.call('GET', `${core}/persistentvolumeclaims/${claimName}`).catch(() => undefined);
    return claim !== undefined && claim.metadata.deletionTimestamp === undefined;
  }

  /** @param {string} name @returns {Promise<Record<string, string>>} */
  async secret(name) {
    const { data } = await this.api.call('GET', `${core}/secrets/${name}`);
    return Object.fromEntries(Object.entries(data).map(([key, text]) => [key, Buffer.from(text, 'base64').toString()]));
  }

  /** @param {any} object */
  #start(object) {
    this.#seen.add(object.metadata.uid);
    const pod = new Pod(this, object, this.#seen.size + 1);
    this.#running.add(pod);
    pod
      .run()
      .catch((error) => this.problems.push(`${pod.name}: ${error}`))
      .finally(() => this.#running.delete(pod));
  }
}
