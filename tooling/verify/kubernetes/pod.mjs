import { chownSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { caFileIn } from '../../services/servers/kube-apiserver.mjs';
import { dockerInstruction, outputIn, runIn } from './container.mjs';
import { ask } from './http.mjs';
import { attach, gateway } from './network.mjs';

export const core = '/api/v1/namespaces/default';

/** @type {string[]} */
const entryPoint = JSON.parse(dockerInstruction('ENTRYPOINT'));
/** Of an image with the tag `released`. */
const releasedEntryPoint = ['node', '/app/dist/node.js'];

/** A command of the image, with the paths of the checkout. @param {string[]} command */
function inCheckout([program = '', ...args]) {
  if (program === 'raft') return ['node', '/app/packages/cli/dist/cli.js', ...args];
  return [program, ...args.map((word) => (word === '/app/dist/node.js' ? '/app/apps/cluster/dist/node.js' : word))];
}

/** One pod from its start to its deletion, as a kubelet runs it. The checkout stands in for the image. */
export class Pod {
  isReady = false;
  isRunning = false;
  isStarted = false;
  isDeleted = false;
  /** @type {import('./container.mjs').Container | undefined} */
  #container;
  #kubelet;
  #spec;
  #network;

  /** @param {import('./kubelet.mjs').Kubelet} kubelet @param {any} object @param {number} host */
  constructor(kubelet, { metadata, spec }, host) {
    this.#kubelet = kubelet;
    this.#spec = spec;
    this.#network = attach(host);
    /** @type {string} */
    this.name = metadata.name;
    /** @type {string} */
    this.uid = metadata.uid;
    const { v4, v6 } = this.#network;
    this.ips = kubelet.prefersIpv6 ? [v6, v4] : [v4, v6];
    this.ip = kubelet.prefersIpv6 ? v6 : v4;
    this.log = join(kubelet.folder, `${this.name}.log`);
  }

  async run() {
    const { api, problems } = this.#kubelet;
    const [container] = this.#spec.containers;
    const path = `${core}/pods/${this.name}`;
    const binding = { metadata: { name: this.name, uid: this.uid }, target: { kind: 'Node', name: 'node' } };
    try {
      await api.call('POST', `${path}/binding`, binding);
    } catch (error) {
      // A pod that is not bound yet is deleted at once.
      const now = await api.call('GET', path).catch(() => undefined);
      if (now?.metadata.uid === this.uid) throw error;
      this.#network.detach();
      return;
    }
    this.#container = await this.#prepare(container);
    const command = container.command ?? (container.image.endsWith(':released') ? releasedEntryPoint : entryPoint);
    const program = runIn(this.#container, inCheckout([...command, ...(container.args ?? [])]), this.log);
    this.isRunning = true;
    await this.#report();
    await this.#probe(container, () => this.isDeleted || !program.isRunning);
    this.isReady = false;
    if (!this.isDeleted) problems.push(`${this.name} exited by itself, and would be restarted`);
    await sleep(1_000 * container.lifecycle.preStop.sleep.seconds);
    const timer = setTimeout(() => program.signal('SIGKILL'), 1_000 * this.#spec.terminationGracePeriodSeconds);
    const { code } = await program.kill('SIGTERM');
    clearTimeout(timer);
    if (code !== 0 && this.isStarted) problems.push(`${this.name} did not stop gracefully (${code})`);
    this.#network.detach();
    await api.call('DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid: this.uid } });
  }

  /** `kubectl exec POD -- …` @param {string[]} command */
  exec(...command) {
    if (this.#container === undefined) throw new Error(`${this.name} is not running`);
    return outputIn(this.#container, inCheckout(command));
  }

  /** Where a file in one of its volumes is on this machine. @param {string} path */
  fileOf(path) {
    const volume = this.#container?.mounts[dirname(path)];
    if (volume === undefined) throw new Error(`${path} is in no volume of ${this.name}`);
    return join(volume, basename(path));
  }

  get isSecure() {
    return this.#spec.containers[0].readinessProbe.httpGet.scheme === 'HTTPS';
  }

  get isInMaintenance() {
    return this.#spec.containers[0].livenessProbe === undefined;
  }

  /** @param {'livenessProbe' | 'readinessProbe' | 'startupProbe'} kind */
  async passes(kind) {
    const [container] = this.#spec.containers;
    const { httpGet, timeoutSeconds } = container[kind];
    const port = container.ports.find((/** @type {any} */ { name }) => name === httpGet.port).containerPort;
    const target = { host: this.ip, port, path: httpGet.path, isSecure: httpGet.scheme === 'HTTPS' };
    return (await ask({ ...target, timeoutMs: 1_000 * timeoutSeconds })).status === 200;
  }

  /** Probes more often than the chart asks for, which is stricter. @param {any} container @param {() => boolean} isOver */
  async #probe({ livenessProbe, readinessProbe }, isOver) {
    let [dead, unready] = [0, 0];
    for (; !isOver(); await sleep(500)) {
      this.isStarted ||= !this.isInMaintenance && (await this.passes('startupProbe'));
      if (!this.isStarted) continue;
      dead = (await this.passes('livenessProbe')) ? 0 : dead + 1;
      if (dead === livenessProbe.failureThreshold)
        this.#kubelet.problems.push(`${this.name} failed its liveness probe`);
      unready = (await this.passes('readinessProbe')) ? 0 : unready + 1;
      const isReady = unready === 0 || (this.isReady && unready < readinessProbe.failureThreshold);
      if (isReady === this.isReady) continue;
      this.isReady = isReady;
      await this.#report();
    }
  }

  async #report() {
    const ready = { type: 'Ready', status: this.isReady ? 'True' : 'False', lastTransitionTime: new Date() };
    const status = { phase: 'Running', podIP: this.ip, podIPs: this.ips.map((ip) => ({ ip })), conditions: [ready] };
    await this.#kubelet.api.call('PATCH', `${core}/pods/${this.name}/status`, { status });
  }

  /** @param {any} container @returns {Promise<import('./container.mjs').Container>} */
  async #prepare({ volumeMounts, env: variables }) {
    const { api, root } = this.#kubelet;
    const folder = join(this.#kubelet.folder, this.uid);
    const user = this.#spec.securityContext.runAsUser;
    /** @type {Record<string, string>} */
    const mounts = { '/app': root };
    for (const { name, mountPath } of volumeMounts) {
      const volume = this.#spec.volumes.find((/** @type {any} */ one) => one.name === name);
      const claim = volume.persistentVolumeClaim?.claimName;
      const source = claim === undefined ? join(folder, name) : await this.#kubelet.volumeOf(claim);
      mkdirSync(source, { recursive: true });
      chownSync(source, user, user);
      for (const [file, text] of Object.entries(await this.#filesOf(volume))) writeFileSync(join(source, file), text);
      mounts[mountPath] = source;
    }
    /** @type {Record<string, string>} */
    const env = { KUBERNETES_SERVICE_HOST: gateway, KUBERNETES_SERVICE_PORT: String(api.server.port) };
    /** @type {Record<string, string>} */
    const fields = { 'metadata.name': this.name, 'status.podIP': this.ip };
    for (const { name, value = '', valueFrom: { fieldRef, secretKeyRef } = /** @type {any} */ ({}) } of variables) {
      const secret = secretKeyRef && (await this.#kubelet.secret(secretKeyRef.name))[secretKeyRef.key];
      const expanded = value.replace(
        /\$\((\w+)\)/g,
        (/** @type {string} */ _, /** @type {string} */ other) => env[other],
      );
      env[name] = secret ?? fields[fieldRef?.fieldPath] ?? expanded;
    }
    const hosts = `${this.ip} ${this.name}.${this.#spec.subdomain}.default.svc\n`;
    return { folder, network: this.#network.namespace, user, mounts, env, hosts };
  }

  /** @param {any} volume @returns {Promise<Record<string, string>>} */
  async #filesOf({ configMap, secret, projected }) {
    const { api } = this.#kubelet;
    if (configMap !== undefined) return (await api.call('GET', `${core}/configmaps/${configMap.name}`)).data;
    if (secret !== undefined) return this.#kubelet.secret(secret.secretName);
    if (projected === undefined) return {};
    const token = await api.tokenOf(this.#spec.serviceAccountName);
    return { token, namespace: 'default', 'ca.crt': readFileSync(caFileIn(api.server.folder), 'utf8') };
  }
}
