import { type AdminClient, adminClient, type NodeStatus } from '@raft/admin-http';
import type { RemoteNode } from '@raft/client';
import { type NodeInfo, RaftError } from '@raft/core';
import type { Terminal } from '../output/terminal.js';
import { hintFor, type Reached, reach } from './endpoint.js';
import { type Target, type TargetFlags, targetOf } from './target.js';
import { fetchWith, readTlsFiles } from './tls.js';

/** Access to the admin APIs of one cluster. */
export class Connection {
  private constructor(
    private readonly io: Terminal,
    private readonly target: Target,
    private readonly timeoutMs: number,
    private readonly fetch: typeof globalThis.fetch,
  ) {}

  static async open(flags: TargetFlags & { readonly timeout: number }, io: Terminal): Promise<Connection> {
    const target = targetOf(flags, io.env);
    return new Connection(io, target, flags.timeout, await fetchWith(target, io.env));
  }

  /** If all endpoints use TLS, the token is never sent over plain HTTP. */
  client(url: string): AdminClient {
    const { token: given, endpoint } = this.target;
    const isSecret = endpoint.every((one) => one.startsWith('https:'));
    const token = isSecret && !url.startsWith('https:') ? undefined : given;
    const fetch: typeof globalThis.fetch = (input, { signal, ...init } = {}) =>
      this.fetch(input, { ...init, signal: AbortSignal.any([this.io.signal, signal ?? this.io.signal]) });
    return adminClient({ url, timeoutMs: this.timeoutMs, fetch, ...(token !== undefined && { token }) });
  }

  /** A connection to the state machine, which begins at the node at `url` and follows the leader. */
  async remote(url: string): Promise<RemoteNode> {
    const { io, target } = this;
    const endpoints = [url, ...target.endpoint];
    const timeoutMs = Math.min(Math.ceil(this.timeoutMs), 2 ** 31 - 1);
    // Loaded on demand, so that other commands start sooner.
    const { connect } = await import('@raft/client');
    return connect({
      endpoints,
      token: target.token || undefined,
      tls: endpoints.some((one) => one.startsWith('https:')) ? await readTlsFiles(target, io.env) : undefined,
      signal: io.signal,
      connectTimeoutMs: timeoutMs,
      applyTimeoutMs: timeoutMs,
      readTimeoutMs: timeoutMs,
    });
  }

  /** A member's own status; null if it does not respond, or another node is now at its URL. */
  async statusOf({ id, adminUrl }: Pick<NodeInfo, 'id' | 'adminUrl'>): Promise<NodeStatus | null> {
    if (!adminUrl) return null;
    const status = await this.client(adminUrl)
      .status()
      .catch(() => null);
    return status?.node.nodeId === id ? status : null;
  }

  /** The first endpoint that responds. */
  async anyNode(): Promise<Reached> {
    const { endpoint: urls, isDefault } = this.target;
    for (const [i, url] of urls.entries()) {
      try {
        return await reach(url, (at) => this.client(at));
      } catch (cause) {
        const error = RaftError.from(cause);
        if (i < urls.length - 1) {
          this.io.noteLine(`${url}: ${error.message}`);
          continue;
        }
        const hint =
          hintFor(error) ?? (isDefault ? 'specify a node with --endpoint, RAFT_ENDPOINT or a context' : undefined);
        throw hint === undefined
          ? error
          : RaftError.fromJSON({ ...error.toJSON(), message: `${error.message.trim()}; ${hint}` });
      }
    }
    throw new RaftError('RAFT_VALIDATION', 'no endpoint was given: see --endpoint');
  }
}
