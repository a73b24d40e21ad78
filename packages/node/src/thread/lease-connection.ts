import { type CallOptions, RaftError, type RaftErrorCode } from '@raft/base';
import type { RemoteNode } from '@raft/client';
import { localClient } from '@raft/client/carrier';
import { KvClient, type KvNode } from '@raft/kv';
import { localDial, type OwnMember } from '../local/dial.js';
import type { Route, ThreadData } from './protocol.js';

/** The errors that an outdated token, certificate or endpoint causes. */
const outdated: readonly RaftErrorCode[] = [
  'RAFT_UNAUTHENTICATED',
  'RAFT_FORBIDDEN',
  'RAFT_INVALID_CONFIG',
  'RAFT_CLUSTER_MISMATCH',
];

let client: Promise<typeof import('@raft/client')> | undefined;

/** Loads `@raft/client` lazily, because only a connection to a remote cluster needs it. */
export function loadClient(): NonNullable<typeof client> {
  client ??= import('@raft/client');
  return client;
}

interface Connection {
  readonly node: Promise<RemoteNode>;
  readonly closed: AbortController;
}

/** The thread's own connection to the cluster. It follows the endpoints and credentials of the host's connection. */
export class LeaseConnection {
  #current: Connection | undefined;
  #route: Route | undefined;
  readonly #awaitingRoute: (() => void)[] = [];
  readonly #plan: ThreadData['plan'];
  readonly #member: OwnMember | undefined;
  readonly #requestRoute: () => void;

  constructor(plan: ThreadData['plan'], member: OwnMember | undefined, requestRoute: () => void) {
    this.#plan = plan;
    this.#member = member;
    this.#requestRoute = requestRoute;
  }

  use(route: Route): void {
    // Reconnect only for new endpoints. A token function may return a different token on every call.
    if (route.endpoints.some((url) => !this.#route?.endpoints.includes(url))) void this.close();
    this.#route = route;
    for (const resume of this.#awaitingRoute.splice(0)) resume();
  }

  /**
   * Renews a lease. If the connection is rejected, retries once with the application's latest endpoints and
   * credentials.
   */
  async keepAlive(id: string, options: CallOptions, mayRetry = !('dir' in this.#plan)): Promise<void> {
    options.signal?.throwIfAborted();
    this.#current ??= this.#open();
    const connection = this.#current;
    try {
      await new KvClient((await connection.node) as KvNode).keepAlive(id, options);
    } catch (error) {
      if (connection.closed.signal.aborted) return this.keepAlive(id, options, mayRetry);
      if (!mayRetry || !outdated.includes(RaftError.from(error).code)) throw error;
      await this.#nextRoute();
      if (this.#current === connection) void this.close();
      return this.keepAlive(id, options, false);
    }
  }

  /** Closes the current connection. Pending renewals that were not aborted are retried on a new one. */
  async close(): Promise<void> {
    const connection = this.#current;
    this.#current = undefined;
    connection?.closed.abort();
    await connection?.node.then((node) => node.close({ timeoutMs: 0 })).catch(() => {});
  }

  #nextRoute(): Promise<void> {
    if (this.#awaitingRoute.length === 0) this.#requestRoute();
    return new Promise((resolve) => this.#awaitingRoute.push(resolve));
  }

  #open(): Connection {
    const closed = new AbortController();
    const node = this.#connect(closed.signal);
    node.catch(() => {
      if (this.#current?.node === node) this.#current = undefined;
    });
    return { node, closed };
  }

  async #connect(signal: AbortSignal): Promise<RemoteNode> {
    const plan = this.#plan;
    if (!('dir' in plan)) return this.#connectRemotely(plan.followRestores ?? false, signal);
    const own = { connect: () => this.#member!.connect(), contend: () => this.#member!.contend() };
    const { client, connected } = localClient(`the member in ${plan.dir}`, localDial(plan.dir, plan.hello, own));
    // Calls wait for the connection, and get its errors.
    connected.catch(() => {});
    return client;
  }

  async #connectRemotely(followRestores: boolean, signal: AbortSignal): Promise<RemoteNode> {
    const { connect } = await loadClient();
    if (this.#route === undefined) throw new RaftError('RAFT_CONNECTION_FAILED', 'the credentials cannot be read');
    const route = (): Route => this.#route!;
    return connect({
      endpoints: route().endpoints,
      followRestores,
      signal,
      token: () => route().token!,
      tls: route().tls && {
        get current() {
          return route().tls!;
        },
      },
    });
  }
}
