import {
  type ApplyResult,
  type BackupOptions,
  type ClusterInfo,
  type Configuration,
  type Consistency,
  type HealthStatus,
  type MembershipResult,
  type NodeInfo,
  RaftError,
  type RaftEvent,
  type ReadResult,
  type SnapshotMetadata,
  type SnapshotResult,
  type Stats,
  type TransferResult,
} from '@raft/core';
import { viaProxy } from '@raft/core/extensions';
import { reduceError, withoutCredentials } from '@raft/core/internal';
import type { ProblemDocument } from '@raft/middleware';
import { adminOperations, type MethodName } from '@raft/wire/client';
import type { ClusterView } from './cluster/types.js';
import { readEvents } from './http/read-events.js';

/** The client waits this much longer than the node, so that it gets the node's own timeout error. */
const graceMs = 1_000;

export interface AdminClientOptions {
  /** With the prefix: `http://127.0.0.1:8080/consensus`. */
  readonly url: string;
  readonly token?: string;
  /** The timeout of a request in milliseconds. Default 30,000. */
  readonly timeoutMs?: number;
  /** Default: the global `fetch`. Pass another one to use your own CA or a client certificate. */
  readonly fetch?: typeof globalThis.fetch;
}

export interface NodeStatus {
  readonly node: Pick<Stats, 'nodeId' | 'clusterId' | 'role' | 'state' | 'term'> & {
    readonly leader: string | null;
    readonly isLeader: boolean;
  };
  readonly stats: Stats;
  readonly cluster: ClusterInfo;
}

export interface LeaderInfo {
  readonly leaderId: string;
  readonly leaderUrl: string | null;
  readonly isLeader: boolean;
  readonly term: number;
}

type Member = { id: string; address: string; port: number };

interface ReadQuery {
  readonly consistency?: Consistency;
  readonly maxStalenessMs?: number;
}

type Guard = {
  readonly expectedIndex?: number;
  /** Runs the checks and changes nothing. A node that does not support dry runs rejects the request. */
  readonly dryRun?: boolean;
};

type Waiting = Guard & {
  /** Waits for an unreachable node until the timeout, instead of 5 seconds. */
  readonly wait?: boolean;
};

/** A client for the admin API of a node. It throws the same `RaftError`s as the node. */
export class AdminClient {
  constructor(private readonly options: AdminClientOptions) {}

  get url(): string {
    return this.options.url.replace(/\/$/, '');
  }

  status(): Promise<NodeStatus> {
    return this.get('/status');
  }
  /** The whole cluster, from the reports of its members. Needs no leader. */
  cluster(): Promise<ClusterView> {
    return this.get('/cluster');
  }
  /** Resolves for an unhealthy node too. */
  health(): Promise<HealthStatus> {
    return this.get('/health/detailed');
  }
  async why(): Promise<string> {
    return (await this.get<{ why: string }>('/why')).why;
  }
  leader(): Promise<LeaderInfo> {
    return this.get('/leader');
  }
  nodes(): Promise<readonly NodeInfo[]> {
    return this.get('/nodes');
  }
  configuration(): Promise<{ readonly index: number; readonly configuration: Configuration }> {
    return this.get('/configuration');
  }
  snapshots(): Promise<readonly SnapshotMetadata[]> {
    return this.get('/snapshots');
  }
  config(): Promise<unknown> {
    return this.get('/config');
  }
  async metrics(): Promise<string> {
    return (await this.send('GET', '/metrics')).text();
  }

  addNode(member: Member & { learner?: boolean }, guard?: Waiting): Promise<MembershipResult> {
    const { id, address, port, ...others } = member;
    return this.perform('addNode', [id, address, port], { ...others, ...guarded(guard) });
  }
  updateNode({ id, address, port }: Member, guard?: Guard): Promise<MembershipResult> {
    return this.perform('updateNode', [id, address, port], guarded(guard));
  }
  /** Resets a member that has lost its disk. `pending`: it was reset, and is not running yet. */
  replaceNode({ id, address, port }: Member, guard?: Waiting): Promise<{ readonly pending: boolean }> {
    return this.perform('replaceNode', [id, address, port], guarded(guard));
  }
  removeNode(id: string, guard?: Guard): Promise<MembershipResult> {
    return this.perform('removeNode', [id], guarded(guard));
  }
  promoteNode(id: string, guard?: Waiting): Promise<MembershipResult> {
    return this.perform('promoteNode', [id], guarded(guard));
  }
  demoteNode(id: string, guard?: Guard): Promise<MembershipResult> {
    return this.perform('demoteNode', [id], guarded(guard));
  }
  transferLeadership(target?: string): Promise<TransferResult> {
    return this.perform('transferLeadership', [target]);
  }
  stepDown(): Promise<TransferResult> {
    return this.perform('stepDown');
  }
  snapshot(): Promise<SnapshotResult> {
    return this.perform('snapshot');
  }
  reload(): Promise<unknown> {
    return this.post('/config/reload', {});
  }

  /** Rejects with `RAFT_FORBIDDEN` unless the caller has this role. */
  async checkRole(role: 'write' | 'admin'): Promise<void> {
    await this.get(`/access/${role}`);
  }

  /** What `reload` would do. */
  checkReload(): Promise<unknown> {
    return this.post('/config/check', {});
  }

  /** With `session` and `sequence`, a retry is not applied twice. */
  apply<R = unknown>(command: unknown, session?: { session: string; sequence: number }): Promise<ApplyResult<R>> {
    return this.post('/apply', { ...commandFields(command), ...session });
  }
  /** An empty entry, written and applied like any other. */
  barrier(): Promise<{ readonly index: number }> {
    return this.perform('barrier');
  }
  read<A = unknown>(query: unknown, { consistency, maxStalenessMs }: ReadQuery = {}): Promise<ReadResult<A>> {
    return this.post('/read', { ...valueField('query', query), consistency, max_staleness: maxStalenessMs });
  }

  /** Events from now on, until `signal` aborts or the node stops. */
  async *events(signal?: AbortSignal): AsyncGenerator<RaftEvent> {
    yield* this.eventsFrom('/events', signal);
  }

  /** Recent events, oldest first, without the per-write events. */
  async *recentEvents(): AsyncGenerator<RaftEvent> {
    yield* this.eventsFrom('/events?recent=100&follow=false');
  }

  /** A backup, as `RaftNode.restore` takes it. With `consistency: 'local'` it needs no quorum, and may be stale. */
  async *backup(
    signal?: AbortSignal,
    { consistency }: Pick<BackupOptions, 'consistency'> = {},
  ): AsyncGenerator<Uint8Array> {
    const query = new URLSearchParams(consistency === 'local' ? { consistency } : {});
    // It limits the wait for a quorum, not the transfer.
    if (this.options.timeoutMs !== undefined) query.set('timeout', `${Math.ceil(this.options.timeoutMs)}ms`);
    yield* await this.stream(query.size === 0 ? '/backup' : `/backup?${query}`, signal);
  }

  /** Sends a request to any route. */
  async send(method: 'GET' | 'POST', path: string, body?: unknown): Promise<Response> {
    const timeout = new AbortController();
    const timeoutMs = this.options.timeoutMs ?? 30_000;
    const late = (): void => timeout.abort(new Error(`no response within ${timeoutMs} ms`));
    const timer = setTimeout(late, timeoutMs + graceMs);
    try {
      const limited = `${path}${path.includes('?') ? '&' : '?'}timeout=${Math.ceil(timeoutMs)}ms`;
      const response = await this.request(method, limited, body, timeout.signal);
      return new Response(await response.arrayBuffer(), response);
    } finally {
      clearTimeout(timer);
    }
  }

  private async *eventsFrom(path: string, signal?: AbortSignal): AsyncGenerator<RaftEvent> {
    for await (const { event } of readEvents(await this.stream(path, signal))) yield event;
  }

  private async stream(path: string, signal?: AbortSignal): Promise<ReadableStream<Uint8Array>> {
    const { body } = await this.contentOf(await this.request('GET', path, undefined, signal), 'GET');
    return body ?? new Response('').body!;
  }

  private async get<T>(path: string): Promise<T> {
    return (await this.contentOf(await this.send('GET', path), 'GET')).json() as Promise<T>;
  }

  private async post<T>(path: string, body: unknown): Promise<T> {
    return (await this.contentOf(await this.send('POST', path, body), 'POST')).json() as Promise<T>;
  }

  /** Posts an operation's arguments under the names that `adminOperations` gives them, beside `fields`. */
  private perform<T>(name: MethodName, values: readonly unknown[] = [], fields: object = {}): Promise<T> {
    const { route, args = [] } = adminOperations[name];
    const named = Object.fromEntries(args.map((field, i) => [field, values[i]]));
    return this.post(route.replace('POST ', ''), { ...named, ...fields });
  }

  private async request(method: string, path: string, body: unknown, signal?: AbortSignal): Promise<Response> {
    const { token, fetch = globalThis.fetch } = this.options;
    const headers: Record<string, string> = { Accept: 'application/json, text/plain, */*' };
    if (token !== undefined) headers.Authorization = bearer(token);
    if (body !== undefined) headers['Content-Type'] = 'application/json';
    const init = {
      method,
      headers,
      ...(body !== undefined && { body: JSON.stringify(body) }),
      ...(signal && { signal }),
    };
    let response: Response;
    try {
      response = await fetch(this.url + path, init);
    } catch (cause) {
      throw unreachable(this.url, method, reduceError(cause));
    }
    if (!typeOf(response).startsWith('application/problem+json')) return response;
    throw errorOf((await response.json()) as ProblemDocument);
  }

  /** Rejects an error page that comes from a proxy instead of the node. */
  private async contentOf(response: Response, method: string): Promise<Response> {
    if (response.ok || typeOf(response).startsWith('application/json')) return response;
    await response.body?.cancel();
    throw unreachable(this.url, method, new Error(`HTTP ${response.status}, but not a response of the admin API`));
  }
}

export function adminClient(options: AdminClientOptions): AdminClient {
  return new AdminClient(options);
}

function typeOf({ headers }: Response): string {
  return headers.get('content-type') ?? '';
}

function valueField(name: string, value: unknown): object {
  return value instanceof Uint8Array
    ? { [`${name}_base64`]: Buffer.from(value).toString('base64') }
    : { [name]: value };
}

/** `{ type, payload }` is sent as it is, which nodes of every release accept. */
function commandFields(command: unknown): object {
  const { type, payload, ...others } = Object(command);
  return typeof type === 'string' && Object.keys(others).length === 0
    ? { type, payload }
    : valueField('command', command);
}

/** `fetch` would quote an invalid token in its error. */
function bearer(token: string): string {
  if (/^[\x20-\x7e\xa0-\xff]*$/.test(token.trim())) return `Bearer ${token.trim()}`;
  const message = 'the token has a line break or another character that an HTTP header cannot carry; copy it again';
  throw new RaftError('RAFT_VALIDATION', message, { fatal: false });
}

/** Only fields that are set are sent: older nodes reject those that they do not know. */
function guarded({ expectedIndex, dryRun, wait }: Waiting = {}): object {
  return {
    ...(expectedIndex !== undefined && { expected_index: expectedIndex }),
    ...(dryRun === true && { dry_run: true }),
    ...(wait === true && { wait }),
  };
}

function errorOf({ code, detail, details, retryable, indeterminate, leader, leaderUrl }: ProblemDocument): RaftError {
  const more = { ...details, leader, leaderUrl };
  return RaftError.fromJSON({ code, message: detail, retryable, indeterminate, details: more });
}

function unreachable(url: string, method: string, cause: unknown): RaftError {
  const why = cause instanceof Error ? ((cause.cause as Error | undefined)?.message ?? cause.message) : String(cause);
  const outcome = method === 'GET' ? { retryable: true } : { indeterminate: true };
  // The CLI gives this name to the socket of a directory.
  const via = url.startsWith('http://dir.localhost/') ? '' : viaProxy(url);
  return new RaftError('RAFT_CONNECTION_FAILED', `no response from ${withoutCredentials(url)}${via}: ${why}`, {
    cause,
    ...outcome,
  });
}
