import { json } from 'node:stream/consumers';
import type { V1ConfigMap, V1EndpointSliceList } from '@kubernetes/client-node';
import type { DiscoveredNode, Discovery, LoggerLike } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registryDiscovery } from '@raft/core/discovery';
import { Credentials } from './credentials.js';
import { Rejection, request } from './request.js';
import { addressTypeOf, nodesIn } from './slices.js';

export interface K8sDiscoveryOptions {
  /** The headless service whose pods are the nodes. Set `publishNotReadyAddresses` on it. Default `raft`. */
  readonly serviceName?: string;
  /** Default: the namespace of this pod or of the kubeconfig context, else `default`. */
  readonly namespace?: string;
  /** The name of the service's Raft port. Default `raft`. A service's only port needs no name. */
  readonly portName?: string;
  /** Additional labels that endpoint slices must have, such as `track=stable`. Default: none. */
  readonly labelSelector?: string;
  /** A kubeconfig file. Default: the service account of this pod, else what `kubectl` would use. */
  readonly kubeconfig?: string;
  /**
   * An existing ConfigMap in which the nodes record that their cluster exists. While it has the key `cluster`, empty nodes
   * never bootstrap another. Needs the rights to `get` and `patch` it. Default: none.
   */
  readonly bootstrapRecord?: string;
  /** Request timeout. Default 10,000. */
  readonly timeoutMs?: number;
  /** How long a watch waits for a change before it polls anyway. Default 30,000. */
  readonly refreshIntervalMs?: number;
  /** `false`: poll every `refreshIntervalMs` instead of watching. Default true. */
  readonly watch?: boolean;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

/**
 * Discovers nodes through the endpoints of a headless service. Kubernetes registers them, so `register` does nothing. A
 * pod's name is its node id, as in a StatefulSet.
 */
export function k8sDiscovery(options: K8sDiscoveryOptions = {}): Discovery {
  const backend = new K8sBackend(options);
  const service = options.serviceName ?? 'raft';
  const name = `Kubernetes${backend.via}, for the endpoints of '${service}',`;
  return registryDiscovery(backend, { ...options, name, where: `the Service ${backend.namespace}/${service}` });
}

class K8sBackend implements RegistryBackend {
  readonly namespace: string;
  readonly via: string;
  readonly bootstrapRecord?: NonNullable<RegistryBackend['bootstrapRecord']>;
  readonly #options: K8sDiscoveryOptions;
  readonly #credentials: Credentials;
  /** The path and query that list the endpoint slices. */
  readonly #slices: string;
  #ownAddress: string | undefined;

  constructor(options: K8sDiscoveryOptions) {
    const { kubeconfig, namespace, labelSelector, serviceName = 'raft', bootstrapRecord } = options;
    this.#options = options;
    this.#credentials = new Credentials(kubeconfig);
    this.via = this.#credentials.via;
    const { config } = this.#credentials;
    this.namespace = namespace ?? config.getContextObject(config.currentContext)?.namespace ?? 'default';
    const ofService = `kubernetes.io/service-name=${serviceName}`;
    const selector = labelSelector === undefined ? ofService : `${ofService},${labelSelector}`;
    this.#slices = `/apis/discovery.k8s.io/v1/namespaces/${encodeURIComponent(this.namespace)}/endpointslices?labelSelector=${encodeURIComponent(selector)}`;
    if (bootstrapRecord !== undefined) this.bootstrapRecord = this.#recordIn(bootstrapRecord);
  }

  async put({ address }: DiscoveredNode): Promise<void> {
    this.#ownAddress = address;
  }

  async remove(): Promise<void> {}
  async close(): Promise<void> {}

  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    if (after !== undefined) await this.#change(after, signal);
    const { items, metadata } = await this.#send<V1EndpointSliceList>(this.#slices, signal);
    const found = nodesIn(items, this.#options.portName ?? 'raft', addressTypeOf(this.#ownAddress));
    return { ...found, position: metadata?.resourceVersion ?? '0' };
  }

  async #send<T>(path: string, signal: AbortSignal, patch?: object): Promise<T> {
    return (await json(await request(this.#credentials, path, signal, patch))) as T;
  }

  #recordIn(name: string): NonNullable<RegistryBackend['bootstrapRecord']> {
    const path = `/api/v1/namespaces/${encodeURIComponent(this.namespace)}/configmaps/${encodeURIComponent(name)}`;
    return {
      name: `the ConfigMap ${this.namespace}/${name}`,
      read: async (signal) => (await this.#send<V1ConfigMap>(path, signal)).data?.cluster || null,
      write: async (cluster, signal) => void (await this.#send(path, signal, { data: { cluster } })),
    };
  }

  /**
   * Waits for a change after `version`, or for the next refresh. A watch that ends, even with 410, counts as a change.
   */
  async #change(version: string, signal: AbortSignal): Promise<void> {
    const { refreshIntervalMs = 30_000, watch = true } = this.#options;
    if (!watch) return pause(refreshIntervalMs, signal);
    const ended = new AbortController();
    const watching = AbortSignal.any([signal, ended.signal]);
    let refusal: Rejection | undefined;
    void this.#nextEvent(version, watching)
      .catch((error: unknown) => {
        if (error instanceof Rejection && error.code !== 410) refusal = error;
      })
      .finally(() => ended.abort());
    await pause(refreshIntervalMs, watching);
    ended.abort();
    if (refusal !== undefined) throw new Error(`the watch was rejected: ${refusal.message}`, { cause: refusal });
  }

  async #nextEvent(version: string, signal: AbortSignal): Promise<void> {
    const path = `${this.#slices}&watch=true&allowWatchBookmarks=true&resourceVersion=${encodeURIComponent(version)}`;
    const input = await request(this.#credentials, path, signal);
    // Not `readline`, which also splits lines at U+2028.
    let rest = '';
    for await (const chunk of input.setEncoding('utf8')) {
      const lines = `${rest}${chunk}`.split('\n');
      rest = lines.pop()!;
      if (lines.some((line) => line.trim() !== '' && JSON.parse(line).type !== 'BOOKMARK')) return;
    }
  }
}
