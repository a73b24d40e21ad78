import { EventEmitter } from 'node:events';
import type { DiscoveredNode, Discovery, LoggerLike } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registration, registryDiscovery } from '@raft/core/discovery';
import Consul from 'consul';

export interface ConsulDiscoveryOptions {
  /** URL of the local agent. Default `http://127.0.0.1:8500`. */
  readonly url?: string;
  /** The service under which the nodes are registered; one for each cluster. Default `raft`. */
  readonly serviceName?: string;
  /** An ACL token that may write the service and read the nodes. Default: none. */
  readonly token?: string;
  /** Default: the agent's own. */
  readonly datacenter?: string;
  /** Tags of the registration. Default: none. */
  readonly tags?: readonly string[];
  /**
   * TTL of the registration's health check. Default 60,000. Consul deregisters a failed node after ten times as long,
   * and no sooner than a minute.
   */
  readonly ttlMs?: number;
  /** Request timeout. Default 10,000. */
  readonly timeoutMs?: number;
  /** How long a watch waits for a change before it polls anyway. Default 30,000. */
  readonly refreshIntervalMs?: number;
  /** `false`: poll every `refreshIntervalMs` instead of watching. Default true. */
  readonly watch?: boolean;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

/** Discovers nodes through Consul's catalogue. Each node registers a service with a TTL check and keeps it passing. */
export function consulDiscovery(options: ConsulDiscoveryOptions = {}): Discovery {
  const { url = 'http://127.0.0.1:8500' } = options;
  return registryDiscovery(new ConsulBackend(url, options), { ...options, name: `Consul at ${new URL(url).host}` });
}

/** The address and port are fields of the service; everything else is in its metadata. */
const idKey = 'node-id';

/** An entry of the response. Not validated yet, so every field is optional. */
type HealthEntry = {
  readonly Node?: { readonly Address?: string } | null;
  readonly Service?: {
    readonly Address?: string;
    readonly Port?: number;
    readonly Meta?: Record<string, string> | null;
    readonly ModifyIndex?: number;
  } | null;
} | null;

interface HealthResponse {
  readonly headers: Readonly<Record<string, string>>;
}

/** The client library cancels a request when its context emits `cancel`. */
function cancelledBy(signal: AbortSignal): { readonly ctx: EventEmitter } {
  const ctx = new EventEmitter();
  const cancel = (): void => void ctx.emit('cancel');
  signal.addEventListener('abort', cancel, { once: true });
  return { ctx };
}

class ConsulBackend implements RegistryBackend {
  readonly #consul: Consul;
  readonly #service: string;
  readonly #options: ConsulDiscoveryOptions;
  #registered: { readonly id: string; readonly renewal: NodeJS.Timeout } | undefined;

  constructor(url: string, options: ConsulDiscoveryOptions) {
    const { hostname, port, protocol } = new URL(url);
    const { token, datacenter, serviceName = 'raft' } = options;
    const secure = protocol === 'https:';
    this.#options = options;
    this.#service = serviceName;
    const defaults = { ...(token !== undefined && { token }), ...(datacenter !== undefined && { dc: datacenter }) };
    this.#consul = new Consul({ host: hostname, port: Number(port || (secure ? 443 : 80)), secure, defaults });
  }

  async put(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    const { ttlMs = 60_000 } = this.#options;
    const id = `${this.#service}-${self.id}`;
    await this.#register(self, id, signal);
    clearInterval(this.#registered?.renewal);
    const renewal = setInterval(() => void this.#renew(self, id), ttlMs / 3);
    renewal.unref();
    this.#registered = { id, renewal };
  }

  async remove(signal: AbortSignal): Promise<void> {
    const registered = this.#registered;
    if (registered === undefined) return;
    clearInterval(registered.renewal);
    this.#registered = undefined;
    await this.#consul.agent.service.deregister({ id: registered.id, ...cancelledBy(signal) });
  }

  /** A blocking query: waits until the index changes. */
  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    const { refreshIntervalMs = 30_000, watch = true } = this.#options;
    if (after !== undefined && !watch) await pause(refreshIntervalMs, signal);
    const wait = after === undefined || !watch ? {} : { index: after, wait: `${refreshIntervalMs}ms` };
    const query = { service: this.#service, passing: true, ...wait };
    const [response, entries] = await this.#answer(query, signal);
    if (!Array.isArray(entries)) throw new Error('its response is not a list of services');
    // A node restarted under another agent is listed twice for a while. The newest entry wins.
    const age = (entry: HealthEntry): number => entry?.Service?.ModifyIndex ?? 0;
    const nodes = entries
      .toSorted((a, b) => age(a) - age(b))
      .map((entry) => {
        const { [idKey]: id, ...metadata } = entry?.Service?.Meta ?? {};
        return registration(id, entry?.Service?.Address || entry?.Node?.Address, entry?.Service?.Port, metadata);
      });
    const position = response.headers['x-consul-index'] ?? '0';
    return { nodes: nodes.filter((node) => node !== null), position };
  }

  async close(): Promise<void> {
    clearInterval(this.#registered?.renewal);
  }

  async #answer(query: object, signal: AbortSignal): Promise<[HealthResponse, HealthEntry[] | undefined]> {
    const { ctx } = cancelledBy(signal);
    // Also return the response, whose headers carry the index.
    const whole = Object.assign(ctx, { includeResponse: true });
    return (await this.#consul.health.service({ ...query, ctx: whole } as never)) as [HealthResponse, HealthEntry[]];
  }

  async #register(self: DiscoveredNode, id: string, signal: AbortSignal): Promise<void> {
    const { ttlMs = 60_000, tags = [] } = this.#options;
    const { address, port, metadata } = self;
    const forgetAfterMs = Math.max(60_000, 10 * ttlMs);
    const check = { ttl: `${ttlMs}ms`, status: 'passing', deregistercriticalserviceafter: `${forgetAfterMs}ms` };
    const meta = { ...metadata, [idKey]: self.id };
    const service = { id, name: this.#service, address, port, tags: [...tags], meta, check };
    await this.#consul.agent.service.register({ ...service, ...cancelledBy(signal) } as never);
  }

  /** Renews the TTL check, and registers again if the agent has lost the registration. */
  async #renew(self: DiscoveredNode, id: string): Promise<void> {
    const timeout = (): AbortSignal => AbortSignal.timeout(this.#options.timeoutMs ?? 10_000);
    try {
      await this.#consul.agent.check.pass({ id: `service:${id}`, ...cancelledBy(timeout()) } as never);
    } catch {
      // Deregistered while the request was pending.
      if (this.#registered?.id !== id) return;
      await this.#register(self, id, timeout()).catch((error: unknown) => {
        this.#options.logger?.warn({ err: error }, 'the registration in Consul could not be renewed; trying again');
      });
    }
  }
}
