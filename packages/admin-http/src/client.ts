import { adminOperations, encodeValue, type MethodName } from '@raft/base/client-protocol';
import type {
  ApplyResult,
  BackupOptions,
  ClusterInfo,
  Configuration,
  Consistency,
  HealthStatus,
  MembershipResult,
  NodeInfo,
  RaftEvent,
  ReadResult,
  SnapshotMetadata,
  SnapshotResult,
  Stats,
  TransferResult,
} from '@raft/core';
import type { ClusterView } from './cluster/types.js';
import { type AdminClientOptions, Requests } from './requests.js';

export type { AdminClientOptions };

export interface NodeStatus {
  readonly node: Pick<Stats, 'nodeId' | 'clusterId' | 'role' | 'state' | 'term'> & {
    readonly leader: string | null;
    readonly isLeader: boolean;
  };
  readonly stats: Stats;
  readonly cluster: ClusterInfo;
  /** The node's release: 14 for 0.14. 0.13.0 sends none. */
  readonly release?: number;
  /** The size limit of a command on this node. */
  readonly maxCommandBytes?: number | undefined;
  /** Whether the node's storage is encrypted. 0.14.0 sends none. */
  readonly isEncrypted?: boolean | undefined;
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

/**
 * A client for the admin API of a node. It throws the same `RaftError`s as the node. A response of anything else, such as
 * a proxy, is `RAFT_CONNECTION_FAILED` with `details.httpStatus`, and `indeterminate` for a change.
 */
export class AdminClient {
  private readonly requests: Requests;

  constructor(private readonly options: AdminClientOptions) {
    this.requests = new Requests(options);
  }

  get url(): string {
    return this.requests.url;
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
  metrics(): Promise<string> {
    return this.requests.metrics();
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
  async apply<R = unknown>(command: unknown, session?: { session: string; sequence: number }): Promise<ApplyResult<R>> {
    checkJson('command', command);
    return this.post('/apply', { ...commandFields(command), ...session });
  }
  /** An empty entry, written and applied like any other. */
  barrier(): Promise<{ readonly index: number }> {
    return this.perform('barrier');
  }
  async read<A = unknown>(query: unknown, { consistency, maxStalenessMs }: ReadQuery = {}): Promise<ReadResult<A>> {
    checkJson('query', query);
    return this.post('/read', { ...valueField('query', query), consistency, max_staleness: maxStalenessMs });
  }

  /** Events from now on, until `signal` aborts or the node stops. */
  async *events(signal?: AbortSignal): AsyncGenerator<RaftEvent> {
    yield* this.requests.events('/events', signal);
  }

  /** Recent events, oldest first, without the per-write events. */
  async *recentEvents(): AsyncGenerator<RaftEvent> {
    yield* this.requests.events('/events?recent=100&follow=false');
  }

  /** A backup, as `RaftNode.restore` takes it. With `consistency: 'local'` it needs no quorum, and may be stale. */
  async *backup(
    signal?: AbortSignal,
    { consistency }: Pick<BackupOptions, 'consistency'> = {},
  ): AsyncGenerator<Uint8Array> {
    const query = new URLSearchParams(consistency === 'local' ? { consistency } : {});
    // It limits the wait for a quorum, not the transfer.
    if (this.options.timeoutMs !== undefined) query.set('timeout', `${Math.ceil(this.options.timeoutMs)}ms`);
    yield* this.requests.backup(query.size === 0 ? '/backup' : `/backup?${query}`, signal);
  }

  /** Sends a request to any route, and rejects for a problem document. It does not check who has sent any other response. */
  send(method: 'GET' | 'POST', path: string, body?: unknown): Promise<Response> {
    return this.requests.send({ method, path, body });
  }

  private get<T>(path: string): Promise<T> {
    return this.requests.json({ method: 'GET', path });
  }

  private post<T>(path: string, body: unknown): Promise<T> {
    return this.requests.json({ method: 'POST', path, body });
  }

  /** Posts an operation's arguments under the names that `adminOperations` gives them, beside `fields`. */
  private perform<T>(name: MethodName, values: readonly unknown[] = [], fields: object = {}): Promise<T> {
    const { route, args = [] } = adminOperations[name];
    const named = Object.fromEntries(args.map((field, i) => [field, values[i]]));
    return this.post(route.replace('POST ', ''), { ...named, ...fields });
  }
}

/**
 * A client of the admin API. It repeats no request.
 *
 * A response counts only if it has the fields that a member sends. Any other response, such as a proxy's login page, a
 * gateway's JSON or a body that is cut off, is treated like a lost connection. The call rejects with
 * `RAFT_CONNECTION_FAILED`, and with `details.httpStatus` if the response was complete. A change is `indeterminate`, and
 * any other call is `retryable`. The error names what the response lacks, which also helps to write a mock.
 *
 * - An empty list counts as a result of `nodes()` and `snapshots()`, whoever sent it.
 * - In an admin API of your own, the results of `/config`, `/config/reload` and `/config/check` have no fixed fields, so
 *   members mark them with the header `X-Raft-Admin-Api`. If a proxy removes that header, a gateway's own JSON with
 *   status 200 and `Cache-Control: no-store` passes for such a result.
 * - `send()` resolves with any response but a problem document, also with a proxy's.
 *
 * For a response that is not a member's, the `raft` command exits with 4, and the console says that the node did not
 * answer. Both say if a change may have taken effect. `connect` of `@raft/client` rejects at once with
 * `RAFT_INVALID_CONFIG`, but keeps trying until `connectTimeoutMs` after 408, 429 or a status from 500 on. A client that
 * has been connected at that URL keeps dialling, and its calls wait until their deadlines.
 */
export function adminClient(options: AdminClientOptions): AdminClient {
  return new AdminClient(options);
}

/** Throws `RAFT_INVALID_COMMAND` for a value that would arrive as something else. */
function checkJson(name: string, value: unknown): void {
  if (!(value instanceof Uint8Array)) encodeValue(name, value, undefined);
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

function guarded({ expectedIndex, dryRun, wait }: Waiting = {}): object {
  return {
    ...(expectedIndex !== undefined && { expected_index: expectedIndex }),
    ...(dryRun === true && { dry_run: true }),
    ...(wait === true && { wait }),
  };
}
