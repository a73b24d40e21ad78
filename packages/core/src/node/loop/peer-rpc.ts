import { type CallRequest, type CallResponse, type Clock, RaftError, type Transport } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import type { PeerMethods } from './peer-methods.js';
import type { RequestIds } from './request-ids.js';

/** Handles a peer's request. Arguments and responses are plain data. */
type Method = (from: PeerIdentity, args: never) => unknown;

/** What a handler returns. `undefined` is sent as null. */
type Returned<M extends keyof PeerMethods, Result = PeerMethods[M]['result']> = Result extends null
  ? null | undefined
  : Result;

interface PendingRequest {
  readonly peer: string;
  readonly answered: (handler: never) => void;
  readonly failed: (() => void) | undefined;
  readonly sentAt: number;
}

/**
 * A request without a response is dropped once there are `remembered` newer ones, and it has waited for `patienceMs`.
 * With the count alone, a large cluster's requests could displace each other before a distant member responds.
 */
const remembered = 1_000;
const patienceMs = 5_000;

/** The JSON of a request to another node. Its arguments may come from a caller. */
export function requestBody(method: string, request: unknown): string {
  try {
    return JSON.stringify(request);
  } catch (cause) {
    throw invalidArgument(`the arguments of '${method}' must be JSON: ${RaftError.from(cause).message}`, { cause });
  }
}

/**
 * Requests between nodes outside consensus, independent of the leader. A request is sent once and may get no response;
 * the caller retries.
 */
export class PeerRpc {
  private readonly methods = new Map<string, Method>();
  private readonly requests = new Map<number, PendingRequest>();

  constructor(
    private readonly transport: Pick<Transport, 'send'>,
    private readonly ids: RequestIds,
    private readonly clock: Pick<Clock, 'now'>,
  ) {}

  /** Registers the handler for `method`. */
  on<M extends keyof PeerMethods>(
    method: M,
    handler: (from: PeerIdentity, args: PeerMethods[M]['args']) => Returned<M> | Promise<Returned<M>>,
  ): void {
    this.methods.set(method, handler);
  }

  /**
   * Sends a request. `failed` is called if the peer responds with an error.
   */
  ask<M extends keyof PeerMethods>(
    peer: string,
    method: M,
    args: PeerMethods[M]['args'],
    answered: (result: PeerMethods[M]['result']) => void,
    failed?: () => void,
  ): void {
    const body = requestBody(method, args);
    const id = this.ids.next();
    const now = this.clock.now();
    this.requests.set(id, { peer, answered, failed, sentAt: now });
    for (const [oldest, { sentAt }] of this.requests) {
      if (this.requests.size <= remembered || now - sentAt < patienceMs) break;
      this.requests.delete(oldest);
    }
    this.transport.send(peer, { type: 'callRequest', id, method, body });
  }

  /** Returns false if the method has no handler here. */
  serve(from: PeerIdentity, { id, method, body }: CallRequest): boolean {
    const handler = this.methods.get(method);
    if (handler === undefined) return false;
    const send = (result: string, error: string): void =>
      this.transport.send(from.id, { type: 'callResponse', id, body: result, error });
    Promise.resolve()
      .then(() => handler(from, JSON.parse(body) as never))
      .then(
        (value) => send(JSON.stringify(value ?? null), ''),
        (error: unknown) => send('', JSON.stringify(RaftError.from(error))),
      );
    return true;
  }

  /** Returns false if the response matches no pending request. A malformed response is ignored. */
  answered(from: string, { id, body, error }: CallResponse): boolean {
    const request = this.requests.get(id);
    if (request === undefined || request.peer !== from) return false;
    this.requests.delete(id);
    try {
      if (error !== '') request.failed?.();
      else request.answered(JSON.parse(body) as never);
    } catch {
      // The caller treats a malformed response as lost.
    }
    return true;
  }
}
