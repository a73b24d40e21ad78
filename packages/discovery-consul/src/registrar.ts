import type { EventEmitter } from 'node:events';
import type { DiscoveredNode } from '@raft/core';
import type { Registrar, Renewal } from '@raft/core/discovery';
import type Consul from 'consul';
import type { Agents } from './agents.js';
import { describes, type HealthEntry, idKey, isSuspected, modifyIndexOf, readRights } from './catalog.js';

interface Service {
  readonly name: string;
  readonly ttlMs: number;
  readonly tags: readonly string[];
  /** What the catalogue lists under the name. */
  entries(signal: AbortSignal): Promise<readonly HealthEntry[]>;
}

/** After so many writes that the catalogue did not show, ACLs hide the registration, and more would only wake every watch. */
const maxUnseenWrites = 5;

/** Keeps a service with a TTL check, both at the agent and in the servers' catalogue. Either can lose it. */
export class ConsulRegistrar implements Registrar {
  readonly #agents: Agents;
  readonly #service: Service;
  #unseenWrites = 0;
  /** The index of this process's entry in the catalogue, if it has been seen there. */
  #index: number | undefined;

  constructor(agents: Agents, service: Service) {
    this.#agents = agents;
    this.#service = service;
  }

  async write(self: DiscoveredNode, signal?: AbortSignal): Promise<void> {
    const { name, ttlMs, tags } = this.#service;
    const { address, port, metadata } = self;
    const check = {
      ttl: `${ttlMs}ms`,
      status: 'passing',
      deregistercriticalserviceafter: `${Math.max(60_000, 10 * ttlMs)}ms`,
      // An agent sends a registration to the servers at once only if it has changed.
      notes: `Registered at ${new Date().toISOString()}`,
    };
    const meta = { ...metadata, [idKey]: self.id };
    const service = { id: this.#idOf(self), name, address, port, tags: [...tags], meta, check };
    await this.#agents.call((consul, ctx) => consul.agent.service.register({ ...service, ctx } as never), signal);
  }

  async renew(self: DiscoveredNode, signal: AbortSignal): Promise<Renewal> {
    const atAgent = await this.#agents.call((consul, ctx) => this.#renewAt(consul, ctx, self), signal);
    if (atAgent === 'replaced') return { state: 'replaced' };
    // The check passes while Consul's servers are down or silent. A watch sees their return, and has the listing checked.
    const entries = await (atAgent === 'lost' ? this.#service.entries(signal) : this.#entriesBeforeNextRenewal(signal));
    if (entries === undefined) return { state: 'renewed' };
    if (atAgent === 'renewed' && this.isListed(self, entries)) return { state: 'renewed' };
    if (entries.some((entry) => this.#isSuccessor(self, entry))) return { state: 'replaced' };
    if (atAgent === 'renewed' && this.#unseenWrites >= maxUnseenWrites) return { state: 'renewed' };

    signal.throwIfAborted();
    // Without the signal: a cancelled request could still reach the agent after the removal that follows it.
    await this.write(self);
    if (atAgent === 'lost') return { state: 'restored', cause: 'the agent no longer had it' };
    if (this.isListed(self, await this.#service.entries(signal))) {
      return { state: 'restored', cause: 'the catalogue no longer listed it as alive' };
    }
    this.#unseenWrites++;
    throw new Error(`the agent has the registration, but the catalogue does not list it; ${readRights}`);
  }

  /** After a failover, several agents have the registration. */
  async erase(self: DiscoveredNode, signal: AbortSignal): Promise<void> {
    await this.#agents.callAll(async (consul, ctx) => {
      if (await this.#isTaken(consul, ctx, self)) return;
      await consul.agent.service.deregister({ id: this.#idOf(self), ctx } as never).catch((error: unknown) => {
        if (statusOf(error) !== 404) throw error;
      });
    }, signal);
  }

  /** Undefined if the catalogue fails or is late. */
  #entriesBeforeNextRenewal(signal: AbortSignal): Promise<readonly HealthEntry[] | undefined> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), this.#service.ttlMs / 3);
    return this.#service
      .entries(AbortSignal.any([signal, late.signal]))
      .catch(() => undefined)
      .finally(() => clearTimeout(timer));
  }

  #idOf({ id }: DiscoveredNode): string {
    return `${this.#service.name}-${id}`;
  }

  async #renewAt(consul: Consul, ctx: EventEmitter, self: DiscoveredNode): Promise<'renewed' | 'replaced' | 'lost'> {
    const id = `service:${this.#idOf(self)}`;
    if (await this.#isTaken(consul, ctx, self)) {
      const checks = (await consul.agent.check.list({ ctx } as never)) as
        | Record<string, { Status?: string }>
        | undefined;
      return checks?.[id]?.Status === 'passing' ? 'replaced' : 'lost';
    }
    try {
      await consul.agent.check.pass({ id, ctx } as never);
      return 'renewed';
    } catch (error) {
      // Older agents respond with 500 to an unknown check.
      if (statusOf(error) === 404 || statusOf(error) === 500) return 'lost';
      throw error;
    }
  }

  /** Whether the agent has another process under this service id. An agent keeps one service per id. */
  async #isTaken(consul: Consul, ctx: EventEmitter, self: DiscoveredNode): Promise<boolean> {
    type Services = Record<string, NonNullable<HealthEntry>['Service']> | undefined;
    const held = ((await consul.agent.service.list({ ctx } as never)) as Services)?.[this.#idOf(self)];
    return held !== undefined && !describes(self, held);
  }

  /** Whether the entries show `self` as alive. Notes its index. */
  isListed(self: DiscoveredNode, entries: readonly HealthEntry[]): boolean {
    const own = entries.find((entry) => describes(self, entry?.Service) && !isSuspected(entry));
    if (own === undefined) return false;
    this.#index = modifyIndexOf(own);
    this.#unseenWrites = 0;
    return true;
  }

  /** Whether an entry is of a live process with the same id that registered later. Readers prefer the newest entry. */
  #isSuccessor(self: DiscoveredNode, entry: HealthEntry): boolean {
    const isOther = entry?.Service?.Meta?.[idKey] === self.id && !describes(self, entry.Service);
    return isOther && !isSuspected(entry) && this.#index !== undefined && modifyIndexOf(entry) > this.#index;
  }
}

const statusOf = (error: unknown): number | undefined => (error as { readonly statusCode?: number }).statusCode;
