import type { RemoteNode } from '@raft/client';
import { localClient } from '@raft/client/carrier';
import { systemClock } from '@raft/core';
import { KvClient, type KvNode, type Renewal, renewLease } from '@raft/kv';
import { localDial, type OwnMember } from '../local/dial.js';
import {
  type ClientPlan,
  type Credentials,
  sendable,
  setTime,
  sharedNow,
  type ThreadData,
  type ToHost,
  type ToThread,
  timeOf,
} from './protocol.js';

/** Renews the host's leases through a connection of its own, for as long as the host shows life. */
export class LeaseKeeper {
  readonly #renewals = new Map<string, Renewal>();
  readonly #closed = new AbortController();
  #connection: Promise<RemoteNode> | undefined;
  #credentials: Credentials = { token: undefined, tls: undefined };

  constructor(
    private readonly data: ThreadData,
    private readonly member: OwnMember | undefined,
    private readonly tell: (message: ToHost) => void,
  ) {}

  use(credentials: Credentials): void {
    this.#credentials = credentials;
  }

  renew({ id, ttlMs, sentAt, trustedUntil }: Extract<ToThread, { type: 'renew' }>): void {
    const { hostAliveAt, maxStallMs } = this.data;
    // The last renewal must be committed by `maxStallMs`. The lease outlasts the margin, so a shorter stall still loses nothing.
    const patienceMs = maxStallMs - Math.min(ttlMs, maxStallMs) / 4;
    const lost = (why: string, cause: unknown): void => {
      this.#renewals.delete(id);
      setTime(trustedUntil, 0);
      this.tell({ type: 'lost', id, why, cause: cause === undefined ? undefined : sendable(cause) });
    };
    const renewal = renewLease(
      { id, ttlMs, ageMs: sharedNow() - sentAt, lost },
      {
        clock: systemClock,
        keepAlive: async (options) => new KvClient((await this.#connected()) as KvNode).keepAlive(id, options),
        mayRenew: () => sharedNow() - timeOf(hostAliveAt) < patienceMs,
        extended: (trustedMs) => setTime(trustedUntil, sharedNow() + trustedMs),
      },
    );
    this.#renewals.set(id, renewal);
  }

  forget(id: string): void {
    this.#renewals.get(id)?.stop();
    this.#renewals.delete(id);
  }

  async close(): Promise<void> {
    this.#closed.abort();
    for (const id of this.#renewals.keys()) this.forget(id);
    await this.#connection?.then((connection) => connection.close({ timeoutMs: 0 })).catch(() => {});
  }

  #connected(): Promise<RemoteNode> {
    this.#connection ??= this.#connect().catch((error: unknown) => {
      this.#connection = undefined;
      throw error;
    });
    return this.#connection;
  }

  async #connect(): Promise<RemoteNode> {
    const { plan } = this.data;
    if (!('dir' in plan)) return this.#connectRemotely(plan);
    const own = { connect: () => this.member!.connect(), contend: () => this.member!.contend() };
    const { client, connected } = localClient(`the member in ${plan.dir}`, localDial(plan.dir, plan.hello, own));
    // Calls wait for the connection, and get its errors.
    connected.catch(() => {});
    return client;
  }

  async #connectRemotely({ endpoints, followRestores = false }: ClientPlan): Promise<RemoteNode> {
    const { connect } = await import('@raft/client');
    const current = (): Credentials => this.#credentials;
    return connect({
      endpoints,
      followRestores,
      signal: this.#closed.signal,
      token: current().token === undefined ? undefined : () => current().token!,
      tls: current().tls && {
        get current() {
          return current().tls!;
        },
      },
    });
  }
}
