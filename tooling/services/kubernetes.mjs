import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startService, whyNoService } from './index.mjs';
import { adminRequest, kubeconfigText } from './servers/kube-apiserver.mjs';

/** See `whyNoService`. */
export const whyNoKubernetes = async () => (await whyNoService('etcd')) ?? (await whyNoService('kube-apiserver'));

/**
 * Starts a Kubernetes API server with its etcd, and no controllers.
 * @param {{ args?: string[], files?: Record<string, string> }} [options] for the API server
 */
export async function startKubernetes({ args = [], files = {} } = {}) {
  const etcd = await startService('etcd');
  try {
    const server = await startService('kube-apiserver', { files, args: () => [`--etcd-servers=${etcd.url}`, ...args] });
    return new Kubernetes(server, etcd);
  } catch (error) {
    await etcd.stop();
    throw error;
  }
}

export class Kubernetes {
  #etcd;
  #kubeconfigs = 0;

  /** @param {import('./instance.mjs').Service} server @param {import('./instance.mjs').Service} etcd */
  constructor(server, etcd) {
    this.server = server;
    this.#etcd = etcd;
    /** The administrator's kubeconfig file. */
    this.kubeconfig = join(server.folder, 'admin.conf');
  }

  /**
   * A request as the administrator; resolves with the response's JSON.
   * @param {string} method @param {string} path @param {unknown} [body]
   */
  async call(method, path, body) {
    return JSON.parse(await adminRequest(this.server, method, path, body));
  }

  /**
   * A token of a service account.
   * @param {string} account @param {string} [namespace]
   * @returns {Promise<string>}
   */
  async tokenOf(account, namespace = 'default') {
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`;
    return (await this.call('POST', path, { spec: {} })).status.token;
  }

  /** Writes a kubeconfig file into the server's folder. @param {object} user such as `{ token }` */
  kubeconfigFor(user) {
    const file = join(this.server.folder, `user-${++this.#kubeconfigs}.conf`);
    writeFileSync(file, kubeconfigText(this.server, user));
    return file;
  }

  /**
   * Sets the EndpointSlice of a Service in the namespace `default`, as its controller would. The API server accepts
   * loopback addresses only with the address type `FQDN`.
   * @param {string} service
   * @param {readonly { name: string, ip: string }[]} pods
   * @param {{ port?: number, addressType?: 'IPv4' | 'IPv6' | 'FQDN' }} [options]
   */
  async serve(service, pods, { port = 7_000, addressType = 'IPv4' } = {}) {
    const slices = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
    const name = `${service}-${addressType.toLowerCase()}`;
    const slice = {
      metadata: { name, labels: { 'kubernetes.io/service-name': service } },
      addressType,
      ports: [
        { name: 'http', port: 80 },
        { name: 'raft', port },
      ],
      endpoints: pods.map((pod) => ({
        addresses: [pod.ip],
        conditions: { ready: false },
        targetRef: { kind: 'Pod', name: pod.name },
      })),
    };
    await this.call('PATCH', `${slices}/${name}`, slice).catch((error) => {
      if (error.status !== 404) throw error;
      return this.call('POST', slices, slice);
    });
  }

  async stop() {
    await this.server.stop();
    await this.#etcd.kill();
    await this.#etcd.stop();
  }

  async [Symbol.asyncDispose]() {
    await this.stop();
  }
}
