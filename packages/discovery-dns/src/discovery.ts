import { getServers } from 'node:dns';
import type { DiscoveredNode, Discovery, LoggerLike } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registration, registryDiscovery } from '@raft/core/discovery';
import type { Answer, SrvAnswer, StringAnswer, TxtAnswer } from 'dns-packet';
import { parseServer, Resolver } from './resolver.js';

export interface DnsDiscoveryOptions {
  /** The name to look up: `_raft._tcp.example.com` for SRV records, or a host name for addresses. */
  readonly name: string;
  /**
   * - `SRV`: each record names a node and its port. Default.
   * - `A`, `AAAA`: each address is a node, all on `port`.
   */
  readonly recordType?: 'SRV' | 'A' | 'AAAA';
  /** The nodes' port, for `A` and `AAAA` records. Default 7000. */
  readonly port?: number;
  /** `host` or `host:port`. Default: the system's. */
  readonly servers?: readonly string[];
  /** Look-up timeout. Default 10,000. */
  readonly timeoutMs?: number;
  /** The longest time between two look-ups; a shorter TTL shortens it. Default 30,000. */
  readonly refreshIntervalMs?: number;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

/** Minimum interval between look-ups, even for a TTL of 0. */
const shortestRefreshMs = 500;

/**
 * Discovers nodes through DNS. The zone defines the nodes, so `register` does nothing. A node's id is the first label
 * of the SRV target, or the `id=…` value of that name's TXT record. For `A` and `AAAA` records, the id is the address.
 */
export function dnsDiscovery(options: DnsDiscoveryOptions): Discovery {
  return registryDiscovery(new DnsBackend(options), { ...options, name: `DNS for ${options.name}` });
}

const isSrv = (answer: Answer): answer is SrvAnswer => answer.type === 'SRV';
const isTxt = (answer: Answer): answer is TxtAnswer => answer.type === 'TXT';
const isAddress = (answer: Answer): answer is StringAnswer & { type: 'A' | 'AAAA' } => {
  return answer.type === 'A' || answer.type === 'AAAA';
};

class DnsBackend implements RegistryBackend {
  readonly #resolver: Resolver;
  readonly #options: DnsDiscoveryOptions;
  /** The last result per target. Used when a query fails, which does not mean that the node is gone. */
  #known = new Map<string, DiscoveredNode | null>();

  constructor(options: DnsDiscoveryOptions) {
    this.#options = options;
    this.#resolver = new Resolver((options.servers ?? getServers()).map(parseServer));
  }

  async put(): Promise<void> {}
  async remove(): Promise<void> {}
  async close(): Promise<void> {}

  /** The returned position is the records' TTL. */
  async view(signal: AbortSignal, after?: string): Promise<RegistryView> {
    if (after !== undefined) await pause(Number(after), signal);
    const { name, recordType = 'SRV', timeoutMs = 10_000, refreshIntervalMs = 30_000 } = this.#options;
    const { found, others } = await this.#resolver.resolve(name, recordType, signal, timeoutMs / 2);
    const all = [...found, ...others];
    const nodes = recordType === 'SRV' ? await this.#services(all, signal) : this.#addresses(found);
    const ttlMs = Math.min(...all.map((answer) => ('ttl' in answer ? (answer.ttl ?? 0) * 1_000 : refreshIntervalMs)));
    const position = Math.max(shortestRefreshMs, Math.min(ttlMs, refreshIntervalMs));
    return { nodes: nodes.filter((node) => node !== null), position: String(position) };
  }

  #addresses(answers: readonly Answer[]): (DiscoveredNode | null)[] {
    const { port = 7_000 } = this.#options;
    return answers.filter(isAddress).map(({ data }) => registration(data.replaceAll(':', '-'), data, port));
  }

  /** A target whose look-up fails keeps its last result and does not affect the others. */
  async #services(answers: Answer[], signal: AbortSignal): Promise<(DiscoveredNode | null)[]> {
    const byTarget = new Map(answers.filter(isSrv).map((answer) => [answer.data.target.toLowerCase(), answer.data]));
    const lookups = [...byTarget.values()].map(async ({ target, port }) => {
      const [address, id] = await Promise.all([
        this.#addressOf(target, answers, signal),
        this.#idOf(target, answers, signal),
      ]);
      return registration(id, address, port);
    });
    const results = await Promise.allSettled(lookups);
    const failures = results.filter((result) => result.status === 'rejected');
    if (failures.length > 0 && failures.length === results.length) throw failures[0]!.reason;
    for (const { reason } of failures) {
      this.#options.logger?.warn({ err: reason }, 'could not look up an SRV target; keeping its last known address');
    }
    const found = [...byTarget.keys()].map((target, i): [string, DiscoveredNode | null] => {
      const result = results[i]!;
      return [target, result.status === 'fulfilled' ? result.value : (this.#known.get(target) ?? null)];
    });
    this.#known = new Map(found);
    return [...this.#known.values()];
  }

  /** Uses the additional records of the response, if any, to save a query. */
  async #addressOf(target: string, answers: Answer[], signal: AbortSignal): Promise<string | undefined> {
    const isOfTarget = ({ name }: Answer): boolean => name.toLowerCase() === target.toLowerCase();
    const known = answers.filter(isAddress).find(isOfTarget)?.data;
    if (known !== undefined) return known;
    // With a CNAME, the address record has a different name.
    const [v4] = (await this.#ask(target, 'A', answers, signal)).filter(isAddress);
    return (v4 ?? (await this.#ask(target, 'AAAA', answers, signal)).find(isAddress))?.data;
  }

  /** Appends the records to `answers`, whose lowest TTL sets the next refresh. */
  async #ask(
    name: string,
    type: 'A' | 'AAAA' | 'TXT',
    answers: Answer[],
    signal: AbortSignal,
  ): Promise<readonly Answer[]> {
    const { found } = await this.#resolver.resolve(name, type, signal);
    answers.push(...found);
    return found;
  }

  async #idOf(target: string, answers: Answer[], signal: AbortSignal): Promise<string> {
    const found = await this.#ask(target, 'TXT', answers, signal);
    const texts = found.filter(isTxt).flatMap(({ data }) => data);
    const stated = texts.map(String).find((text) => text.startsWith('id='));
    return stated?.slice('id='.length) ?? target.split('.')[0]!;
  }
}
