import { type DiscoveredNode, type Discovery, type Logger, type LoggerLike, toLogger } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registration, registryDiscovery } from '@raft/core/discovery';
import { viaProxy } from '@raft/core/extensions';
import { Agents } from './agents.js';

export interface ConsulDiscoveryOptions {
  /** URL of the local agent, or of several agents that are tried in turn. Default `http://127.0.0.1:8500`. */
  readonly url?: string | readonly string[];
  /** The service under which the nodes are registered; one for each cluster. Default `raft`. */
  readonly serviceName?: string;
  /** An ACL token that may write the service and read the nodes. Default: none. */
  readonly token?: string;
  /** The trusted CA certificates, as PEM text. Default: the system's. */
  readonly ca?: string;
  /** This client's certificate, as PEM text; needs `key`. Default: none. */
  readonly cert?: string;
  /** The private key of `cert`, as PEM text. */
  readonly key?: string;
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
  const { url = 'http://127.0.0.1:8500', serviceName = 'raft', refreshIntervalMs = 30_000 } = options;
  const urls = [url].flat();
  const name = `Consul at ${urls.map((one) => new URL(one).host).join(', ')}${viaProxy(...urls)}`;
  const where = `the service '${serviceName}' of ${name}`;
  const removal =
    `run \`consul services deregister -id ${serviceName}-NODE\` on the node's machine, ` +
    'or `consul force-leave -prune MACHINE` if its agent is gone too';
  const backend = new ConsulBackend(urls, options);
  return registryDiscovery(backend, {
    ...options,
    name,
    where,
    removal,
    refreshIntervalMs: withJitter(refreshIntervalMs),
  });
}

/** Consul adds up to a sixteenth to the wait of a blocking query. */
const withJitter = (waitMs: number): number => Math.ceil((waitMs * 17) / 16);

const readRights = 'check that the token has service:read for the service, and node:read';

/** The address and port are fields of the service; everything else is in its metadata. */
const idKey = 'node-id';

/** An entry of the response. Not validated yet, so every field is optional. */
type HealthEntry = {
  readonly Node?: { readonly Address?: string } | null;
  readonly Service?: {
    readonly ID?: string;
    readonly Address?: string;
    readonly Port?: number;
    readonly Meta?: Record<string, string> | null;
    readonly ModifyIndex?: number;
  } | null;
  readonly Checks?: readonly ({ readonly CheckID?: string; readonly Status?: string } | null)[] | null;
} | null;

/** Whether the node or its agent has stopped reporting. Other checks of its machine say nothing about the node. */
function isSuspected(entry: HealthEntry): boolean {
  const own = ['serfHealth', `service:${entry?.Service?.ID}`];
  const checks = Array.isArray(entry?.Checks) ? entry.Checks : [];
  return checks.some((check) => check?.Status === 'critical' && own.includes(check.CheckID));
}

interface HealthResponse {
  readonly headers: Readonly<Record<string, string>>;
}

class ConsulBackend implements RegistryBackend {
  readonly #agents: Agents;
  readonly #service: string;
  readonly #options: ConsulDiscoveryOptions;
  readonly #logger: Logger | undefined;
  #registered: { readonly id: string; readonly nodeId: string; readonly renewal: NodeJS.Timeout } | undefined;
  #wasFiltered = false;

  constructor(urls: readonly string[], options: ConsulDiscoveryOptions) {
    this.#options = options;
    this.#logger = options.logger ? toLogger(options.logger) : undefined;
    this.#service = options.serviceName ?? 'raft';
    this.#agents = new Agents(urls, options);
  }

  async put(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    const { ttlMs = 60_000 } = this.#options;
    const id = `${this.#service}-${self.id}`;
    await this.#register(self, id, signal);
    clearInterval(this.#registered?.renewal);
    const renewal = setInterval(() => void this.#renew(self, id), ttlMs / 3);
    renewal.unref();
    this.#registered = { id, nodeId: self.id, renewal };
  }

  async remove(signal: AbortSignal): Promise<void> {
    const registered = this.#registered;
    if (registered === undefined) return;
    clearInterval(registered.renewal);
    this.#registered = undefined;
    // After a failover, several agents have the registration.
    await this.#agents.callAll(
      (consul, ctx) => consul.agent.service.deregister({ id: registered.id, ctx } as never),
      signal,
    );
  }

  /** A blocking query: waits until the index changes. */
  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    const { refreshIntervalMs = 30_000, watch = true } = this.#options;
    if (after !== undefined && !watch) await pause(refreshIntervalMs, signal);
    const [response, entries] = await this.#health(watch ? after : undefined, refreshIntervalMs, signal);
    if (!Array.isArray(entries)) throw new Error('its response is not a list of services');
    // A node restarted under another agent is listed twice for a while. The newest entry that still reports wins.
    const age = (entry: HealthEntry): number => entry?.Service?.ModifyIndex ?? 0;
    const nodes = entries
      .toSorted((a, b) => Number(isSuspected(b)) - Number(isSuspected(a)) || age(a) - age(b))
      .map((entry) => {
        const { [idKey]: id, ...metadata } = entry?.Service?.Meta ?? {};
        const node = registration(id, entry?.Service?.Address || entry?.Node?.Address, entry?.Service?.Port, metadata);
        return node !== null && isSuspected(entry) ? { ...node, isSuspected: true } : node;
      });
    const position = response.headers['x-consul-index'] ?? '0';
    const valid = nodes.filter((node) => node !== null);
    const advice = this.#advice(response, valid);
    return { nodes: valid, position, advice, incomplete: this.#wasFiltered ? advice : undefined };
  }

  /** Consul omits what a token may not read. Since 1.11 it says so in a header, unless there is no token. */
  #advice({ headers }: HealthResponse, nodes: readonly DiscoveredNode[]): string {
    const filtered = `Consul has filtered the results by ACLs; ${readRights}`;
    const isFiltered = headers['x-consul-results-filtered-by-acls'] === 'true';
    if (isFiltered && !this.#wasFiltered) this.#logger?.warn({ service: this.#service }, filtered);
    this.#wasFiltered = isFiltered;
    if (isFiltered) return filtered;
    const self = this.#registered?.nodeId;
    if (self !== undefined && !nodes.some(({ id }) => id === self)) {
      return `this node's own registration is not listed either, so ACLs may filter the results; ${readRights}`;
    }
    return 'check that the other nodes are running, and use the same service name and datacenter';
  }

  async close(): Promise<void> {
    clearInterval(this.#registered?.renewal);
  }

  #health(index: string | undefined, waitMs: number, signal: AbortSignal): Promise<[HealthResponse, HealthEntry[]]> {
    return this.#agents.call(
      async (consul, ctx, isFirstAttempt) => {
        const wait = index !== undefined && isFirstAttempt ? { index, wait: `${waitMs}ms` } : {};
        // Also return the response, whose headers carry the index.
        const whole = Object.assign(ctx, { includeResponse: true });
        // Without `passing`: a node whose checks fail may still be a member of a running cluster.
        const query = { service: this.#service, ...wait, ctx: whole };
        return (await consul.health.service(query as never)) as [HealthResponse, HealthEntry[]];
      },
      signal,
      index === undefined ? 0 : withJitter(waitMs),
    );
  }

  async #register(self: DiscoveredNode, id: string, signal?: AbortSignal): Promise<void> {
    const { ttlMs = 60_000, tags = [] } = this.#options;
    const { address, port, metadata } = self;
    const forgetAfterMs = Math.max(60_000, 10 * ttlMs);
    const check = { ttl: `${ttlMs}ms`, status: 'passing', deregistercriticalserviceafter: `${forgetAfterMs}ms` };
    const meta = { ...metadata, [idKey]: self.id };
    const service = { id, name: this.#service, address, port, tags: [...tags], meta, check };
    await this.#agents.call((consul, ctx) => consul.agent.service.register({ ...service, ctx } as never), signal);
  }

  /** Renews the TTL check, and registers again if the agent has lost the registration. */
  async #renew(self: DiscoveredNode, id: string): Promise<void> {
    try {
      await this.#agents.call((consul, ctx) => consul.agent.check.pass({ id: `service:${id}`, ctx } as never));
    } catch {
      // Deregistered while the request was pending.
      if (this.#registered?.id !== id) return;
      await this.#register(self, id).catch((error: unknown) => {
        this.#logger?.warn({ err: error }, 'the registration in Consul could not be renewed; trying again');
      });
    }
  }
}
