import { STATUS_CODES } from 'node:http';
import {
  ApiException,
  DiscoveryV1Api,
  KubeConfig,
  Observable,
  type ObservableMiddleware,
  type V1EndpointSlice,
  type V1EndpointSliceList,
  Watch,
} from '@kubernetes/client-node';
import type { DiscoveredNode, Discovery, LoggerLike } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registration, registryDiscovery } from '@raft/core/discovery';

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
  const name = `Kubernetes, for the endpoints of '${options.serviceName ?? 'raft'}',`;
  return registryDiscovery(new K8sBackend(options), { ...options, name });
}

class K8sBackend implements RegistryBackend {
  readonly #options: K8sDiscoveryOptions;
  readonly #config = new KubeConfig();
  readonly #namespace: string;
  readonly #selector: string;

  constructor(options: K8sDiscoveryOptions) {
    const { kubeconfig, namespace, labelSelector, serviceName = 'raft' } = options;
    this.#options = options;
    if (kubeconfig === undefined) this.#config.loadFromDefault();
    else this.#config.loadFromFile(kubeconfig);
    const { currentContext } = this.#config;
    this.#namespace = namespace ?? this.#config.getContextObject(currentContext)?.namespace ?? 'default';
    const ofService = `kubernetes.io/service-name=${serviceName}`;
    this.#selector = labelSelector === undefined ? ofService : `${ofService},${labelSelector}`;
  }

  async put(): Promise<void> {}
  async remove(): Promise<void> {}
  async close(): Promise<void> {}

  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    if (after !== undefined) await this.#change(after, signal);
    const list = await this.#list(signal);
    const nodes = list.items.flatMap((slice) => this.#nodesIn(slice));
    return {
      nodes: [...new Map(nodes.map((node) => [node.id, node])).values()],
      position: list.metadata?.resourceVersion ?? '0',
    };
  }

  async #list(signal: AbortSignal): Promise<V1EndpointSliceList> {
    const api = this.#config.makeApiClient(DiscoveryV1Api);
    const which = { namespace: this.#namespace, labelSelector: this.#selector };
    const cancellable: ObservableMiddleware = {
      pre: (context) => {
        context.setSignal(signal);
        return new Observable(Promise.resolve(context));
      },
      post: (context) => new Observable(Promise.resolve(context)),
    };
    try {
      return await api.listNamespacedEndpointSlice(which, { middleware: [cancellable] });
    } catch (error) {
      throw error instanceof ApiException ? new Error(reasonOf(error), { cause: error }) : error;
    }
  }

  /**
   * Waits for a change after `version`, or for the next refresh. A watch that ends, even with 410, counts as a change.
   */
  async #change(version: string, signal: AbortSignal): Promise<void> {
    const { refreshIntervalMs = 30_000, watch = true } = this.#options;
    if (!watch) return pause(refreshIntervalMs, signal);
    const changed = new AbortController();
    const path = `/apis/discovery.k8s.io/v1/namespaces/${this.#namespace}/endpointslices`;
    const query = { labelSelector: this.#selector, resourceVersion: version, allowWatchBookmarks: true };
    const onEvent = (type: string): void => {
      if (type !== 'BOOKMARK') changed.abort();
    };
    let refusal: Error | undefined;
    const onEnd = (error: (Error & { readonly statusCode?: number }) | null): void => {
      if (error?.statusCode !== undefined && error.statusCode !== 410) refusal = error;
      changed.abort();
    };
    const agents: { destroy?(): void }[] = [];
    const config: KubeConfig = Object.create(this.#config, {
      applyToFetchOptions: {
        value: async (options: object) => {
          const given = await this.#config.applyToFetchOptions(options);
          agents.push(given.agent as { destroy?(): void });
          return given;
        },
      },
    });
    const request = new Watch(config).watch(path, query, onEvent, onEnd);
    request.catch(onEnd);
    await pause(refreshIntervalMs, AbortSignal.any([signal, changed.signal]));
    request.then((controller) => controller.abort()).catch(() => {});
    // Until the server starts to respond, destroying the agent is the only way to cancel the request.
    for (const agent of agents) agent.destroy?.();
    if (refusal !== undefined) throw new Error(`the watch was rejected: ${refusal.message}`, { cause: refusal });
  }

  #nodesIn(slice: V1EndpointSlice): DiscoveredNode[] {
    const { portName = 'raft' } = this.#options;
    // Empty lists arrive as null, although the types do not say so.
    const [endpoints, ports] = [slice.endpoints ?? [], slice.ports ?? []];
    const port = (ports.find(({ name }) => name === portName) ?? (ports.length === 1 ? ports[0] : undefined))?.port;
    const nodes = endpoints.map(({ targetRef, hostname, addresses }) => {
      return registration(targetRef?.name ?? hostname, addresses[0], port);
    });
    return nodes.filter((node) => node !== null);
  }
}

/** The server's message in one line. The library's own message also includes the headers. */
function reasonOf({ code, body }: ApiException<unknown>): string {
  const status = `${code} ${STATUS_CODES[code] ?? ''}`.trimEnd();
  try {
    const { message } = JSON.parse(String(body)) as { readonly message?: unknown };
    return typeof message === 'string' ? `${status}: ${message}` : status;
  } catch {
    return status;
  }
}
