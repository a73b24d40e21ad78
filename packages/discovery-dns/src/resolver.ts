import { isIPv6 } from 'node:net';
import { RaftError } from '@raft/core';
import type { Answer, RecordType } from 'dns-packet';
import { type DnsServer, query, rcodeOf } from './query.js';

/** `1.2.3.4`, `dns.example:5353`, `::1` or `[::1]:5353`. */
export function parseServer(text: string): DnsServer {
  if (isIPv6(text)) return { address: text, port: 53 };
  const [, bracketed, host, given = '53'] = /^(?:\[([^\]]+)\]|([\w.-]+))(?::(\d+))?$/.exec(text) ?? [];
  const address = bracketed !== undefined && isIPv6(bracketed) ? bracketed : host;
  const port = Number(given);
  if (address !== undefined && port >= 1 && port <= 65_535) return { address, port };
  const form = 'host or host:port, with a port from 1 to 65535, and without a scheme, a user or a path';
  throw new RaftError('RAFT_INVALID_CONFIG', `invalid DNS options: each server must be ${form}`);
}

export interface Records {
  /** The records of the requested type. */
  readonly found: readonly Answer[];
  /** Additional records: the addresses of `found`, or, if nothing was found, the SOA record with the negative TTL. */
  readonly others: readonly Answer[];
  /** False for NXDOMAIN. */
  readonly exists: boolean;
}

interface ResolveOptions {
  /** The timeout of the last server. */
  readonly lastMs?: number;
  /** True for the list of nodes. */
  readonly mayBeLarge?: boolean;
}

/** A server has responded with an error. */
class ResponseError extends Error {}

/** The longest timeout per server, before the next one is tried. */
const longestAttemptMs = 2_000;
/** How long a server that did not respond is passed over. Otherwise every search domain would wait for it again. */
const avoidMs = 30_000;

/** Queries DNS servers in turn, until one responds. */
export class Resolver {
  readonly #servers: readonly DnsServer[];
  readonly #attemptMs: number;
  readonly #avoidedUntil = new Map<DnsServer, number>();

  /** Silent servers use up at most half of `timeoutMs`, the time for a whole look-up. */
  constructor(servers: readonly DnsServer[], timeoutMs: number) {
    this.#servers = servers;
    this.#attemptMs = Math.min(longestAttemptMs, Math.ceil(timeoutMs / 2 / Math.max(1, servers.length - 1)));
  }

  /** The records of the first name that has any. If none has, rejects if a server failed for one of them. */
  async search(names: readonly string[], type: RecordType, signal: AbortSignal, lastMs: number): Promise<Records> {
    let empty: Records = { found: [], others: [], exists: false };
    let failure: ResponseError | undefined;
    for (const name of names) {
      try {
        const records = await this.resolve(name, type, signal, { lastMs, mayBeLarge: true });
        if (records.found.some((answer) => answer.type === type)) return records;
        empty = { found: [], others: [...empty.others, ...records.others], exists: empty.exists || records.exists };
      } catch (error) {
        if (!(error instanceof ResponseError)) throw error;
        failure ??= error;
      }
    }
    if (failure !== undefined) throw failure;
    return empty;
  }

  /** Finds nothing if the name does not exist. */
  async resolve(name: string, type: RecordType, signal: AbortSignal, options: ResolveOptions = {}): Promise<Records> {
    const { lastMs = 0, mayBeLarge = false } = options;
    let failure: unknown = new Error('no DNS server is configured: set the servers option');
    const avoided = this.#servers.filter((server) => performance.now() < (this.#avoidedUntil.get(server) ?? 0));
    const servers = [...this.#servers.filter((server) => !avoided.includes(server)), ...avoided];
    for (const server of servers) {
      signal.throwIfAborted();
      const hasResponse = failure instanceof ResponseError;
      if (hasResponse && avoided.includes(server)) break;
      const limitMs = server === servers.at(-1) && !hasResponse ? Math.max(lastMs, longestAttemptMs) : this.#attemptMs;
      // Not `AbortSignal.timeout`: its error would not name the server.
      const late = new AbortController();
      const silence = `the DNS server ${server.address}:${server.port} did not respond within ${limitMs} ms`;
      const timer = setTimeout(() => late.abort(new Error(silence)), limitMs);
      try {
        return await this.#ask(server, name, type, mayBeLarge, AbortSignal.any([signal, late.signal]));
      } catch (error) {
        if (late.signal.aborted) this.#avoidedUntil.set(server, performance.now() + avoidMs);
        // After an error response the search goes on to the next domain, so another server's silence must not replace it.
        if (!hasResponse) failure = error;
      } finally {
        clearTimeout(timer);
      }
    }
    throw failure;
  }

  async #ask(
    server: DnsServer,
    name: string,
    type: RecordType,
    mayBeLarge: boolean,
    signal: AbortSignal,
  ): Promise<Records> {
    const options = { patienceMs: this.#attemptMs / 8, mayBeLarge, signal };
    let response = await query(server, { type, name }, { ...options, dialect: 'edns' });
    this.#avoidedUntil.delete(server);
    if (['FORMERR', 'NOTIMP'].includes(rcodeOf(response)))
      response = await query(server, { type, name }, { ...options, dialect: 'plain' });
    const rcode = rcodeOf(response);
    if (rcode !== 'NOERROR' && rcode !== 'NXDOMAIN') {
      throw new ResponseError(`the DNS server ${server.address}:${server.port} returned ${rcode} for ${type} ${name}`);
    }
    const { answers = [], additionals = [], authorities = [] } = response;
    return { found: answers, others: answers.length > 0 ? additionals : authorities, exists: rcode === 'NOERROR' };
  }
}
