import { getServers } from 'node:dns';
import type { DiscoveredNode, Discovery, LoggerLike } from '@raft/core';
import { pause, type RegistryBackend, type RegistryView, registration, registryDiscovery } from '@raft/core/discovery';
import type { Answer, SrvAnswer, StringAnswer, TxtAnswer } from 'dns-packet';
import { parseServer, Resolver } from './resolver.js';

export interface DnsDiscoveryOptions {
  /** What is looked up: `_raft._tcp.example.com` for SRV records, a host name for addresses. */
  readonly name: string;
  /**
   * - `SRV`: each record names a node and its port. Default.
   * - `A`, `AAAA`: each address is a node, all on `port`.
   */
  readonly recordType?: 'SRV' | 'A' | 'AAAA';
  /** For addresses: where the nodes listen. Default 7000. */
  readonly port?: number;
  /** `host` or `host:port`. Default: the system's. */
  readonly servers?: readonly string[];
  /** How long a look-up may take. Default 10,000. */
  readonly timeoutMs?: number;
  /** The longest time between two look-ups; records that live shorter are looked up sooner. Default 30,000. */
  readonly refreshIntervalMs?: number;
  /** Default: silent. */
  readonly logger?: LoggerLike;
}

/** Records that live for no time at all are still not asked for more often than this. */
const shortestRefreshMs = 500;

/**
 * Finds nodes through DNS. Whoever runs the zone says who is there: `register` changes nothing. A node's id is the first
 * part of the SRV target's name, or what a TXT record of that name says in `id=…`; for bare addresses, the address.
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
  /** What was found last, by target: a question that is lost says nothing about a node. */
  #known = new Map<string, DiscoveredNode | null>();

  constructor(options: DnsDiscoveryOptions) {
    this.#options = options;
    this.#resolver = new Resolver((options.servers ?? getServers()).map(parseServer));
  }

  async put(): Promise<void> {}
  async remove(): Promise<void> {}
  async close(): Promise<void> {}

  /** The position is how long the records live. */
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

  /** A target that cannot be looked up stays as it was, and hides none of the others. */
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
      this.#options.logger?.warn(
        { err: reason },
        'a target of the SRV records could not be looked up; it stays as it was',
      );
    }
    const found = [...byTarget.keys()].map((target, i): [string, DiscoveredNode | null] => {
      const result = results[i]!;
      return [target, result.status === 'fulfilled' ? result.value : (this.#known.get(target) ?? null)];
    });
    this.#known = new Map(found);
    return [...this.#known.values()];
  }

  /** What came along with the answer saves a question. */
  async #addressOf(target: string, answers: Answer[], signal: AbortSignal): Promise<string | undefined> {
    const isOfTarget = ({ name }: Answer): boolean => name.toLowerCase() === target.toLowerCase();
    const known = answers.filter(isAddress).find(isOfTarget)?.data;
    if (known !== undefined) return known;
    // Behind an alias, the address has another name.
    const [v4] = (await this.#ask(target, 'A', answers, signal)).filter(isAddress);
    return (v4 ?? (await this.#ask(target, 'AAAA', answers, signal)).find(isAddress))?.data;
  }

  /** Adds what is found to `answers`: all of it decides how soon to look again. */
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
