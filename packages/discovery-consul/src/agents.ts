import { EventEmitter } from 'node:events';
import { agentFor, cancellable } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import Consul from 'consul';

interface AgentOptions {
  readonly token?: string;
  readonly datacenter?: string;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly timeoutMs?: number;
}

/** One request. The client library cancels it when `ctx` emits `cancel`. */
type Request<T> = (consul: Consul, ctx: EventEmitter, isFirstAttempt: boolean) => Promise<T>;

/** Sends each request to the agent that last responded, and to the others in turn if that one fails. */
export class Agents {
  readonly #clients: readonly Consul[];
  /** The agents share the timeout of a call. */
  readonly #attemptMs: number;
  #current = 0;

  constructor(urls: readonly string[], options: AgentOptions) {
    const problem = problemOf(urls, options);
    if (problem !== undefined) throw new RaftError('RAFT_INVALID_CONFIG', `invalid Consul options: ${problem}`);
    this.#clients = urls.map((url) => clientFor(url, options));
    this.#attemptMs = (options.timeoutMs ?? 10_000) / urls.length;
  }

  /** `waitMs`: how long the first attempt may block. */
  async call<T>(request: Request<T>, signal?: AbortSignal, waitMs = 0): Promise<T> {
    const first = this.#current;
    for (let attempt = 0; ; attempt++) {
      const index = (first + attempt) % this.#clients.length;
      try {
        const send = (ctx: EventEmitter): Promise<T> => request(this.#clients[index]!, ctx, attempt === 0);
        const result = await attemptWithin(this.#attemptMs + (attempt === 0 ? waitMs : 0), signal, send);
        this.#current = index;
        return result;
      } catch (error) {
        const { statusCode = 500 } = error as { readonly statusCode?: number };
        if (signal?.aborted || statusCode < 500 || attempt + 1 === this.#clients.length) throw error;
      }
    }
  }

  /** Sends the request to every agent. Rejects only if all fail. */
  async callAll(request: Request<unknown>, signal: AbortSignal): Promise<void> {
    const results = await Promise.allSettled(
      this.#clients.map((client) => attemptWithin(this.#attemptMs, signal, (ctx) => request(client, ctx, true))),
    );
    const failures = results.filter((result) => result.status === 'rejected');
    if (failures.length === results.length) throw failures[0]!.reason;
  }
}

function attemptWithin<T>(
  timeoutMs: number,
  signal: AbortSignal | undefined,
  send: (ctx: EventEmitter) => Promise<T>,
): Promise<T> {
  const work = async (own: AbortSignal): Promise<T> => {
    const ctx = new EventEmitter();
    own.addEventListener('abort', () => ctx.emit('cancel'));
    try {
      return await send(ctx);
    } catch (error) {
      // The library's error holds the response, and through it the request with the token and the TLS key.
      const { message, stack, code, statusCode } = error as NodeJS.ErrnoException & { readonly statusCode?: number };
      throw Object.assign(new Error(message || code), { stack }, code && { code }, statusCode && { statusCode });
    }
  };
  return cancellable(work, { signal, timeoutMs });
}

function problemOf(urls: readonly string[], { ca, cert, key }: AgentOptions): string | undefined {
  if (urls.length === 0) return 'url must name at least one agent';
  if ((cert === undefined) !== (key === undefined)) return 'cert and key must be given together';
  const isPlain = urls.some((url) => new URL(url).protocol !== 'https:');
  return isPlain && (ca ?? cert) !== undefined ? 'ca, cert and key need a url that starts with https://' : undefined;
}

function clientFor(url: string, { token, datacenter, ca, cert, key }: AgentOptions): Consul {
  const { hostname, port, protocol } = new URL(url);
  const secure = protocol === 'https:';
  const defaults = { ...(token !== undefined && { token }), ...(datacenter !== undefined && { dc: datacenter }) };
  // The library would look up an IPv6 address with its brackets. The agent's `host` takes precedence.
  const host = hostname.replace(/^\[|\]$/g, '');
  // The sockets have no `timeout`: it would also end a blocking query, which is silent while nothing changes.
  const agent = agentFor(url, { host, keepAlive: true, ...(secure && { ca, cert, key }) });
  return new Consul({ host: hostname, port: Number(port || (secure ? 443 : 80)), secure, defaults, agent });
}
