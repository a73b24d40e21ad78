/**
 * The operations that a member serves in two forms: as a route of the admin API, and as a `call` message of the client
 * protocol. A row's name is that of the message, and of the method of `RaftNode` that handles it.
 */

export interface AdminOperation {
  /** The HTTP route, which also names the operation in the audit log. A `GET` changes nothing, so it can be repeated. */
  readonly route: `${'GET' | 'POST'} /${string}`;
  readonly role: 'monitor' | 'read' | 'write' | 'admin';
  /** Users of the map may call it too, so it must show and change nothing outside their keys. Default false. */
  readonly allowsUsers?: boolean;
  /** The method's arguments before its options. Where HTTP takes them, these are their fields in the body. */
  readonly args?: readonly string[];
  /** The method's options besides `timeoutMs` and `signal`, with their types. */
  readonly options?: Readonly<Record<string, 'number' | 'boolean' | 'string' | 'unknown'>>;
}

// Several methods share each of these routes, and therefore its role.
const status = { route: 'GET /status', role: 'monitor', allowsUsers: true } as const;
const metrics = { route: 'GET /metrics', role: 'monitor' } as const;
const health = { route: 'GET /health/detailed', role: 'monitor' } as const;
const replace = { route: 'POST /nodes/replace', role: 'admin' } as const;

const member = ['node_id', 'address', 'port'] as const;
const guarded = { expectedIndex: 'number', dryRun: 'boolean' } as const;
const reaching = { ...guarded, reachTimeoutMs: 'number' } as const;
const adding = { ...reaching, learner: 'boolean', metadata: 'unknown' } as const;

const operations = {
  clusterInfo: { route: 'GET /nodes', role: 'read' },
  stats: metrics,
  metrics,
  transportStats: metrics,
  health,
  healthCheck: health,
  why: { route: 'GET /why', role: 'monitor', allowsUsers: true },
  configuration: { route: 'GET /configuration', role: 'read' },
  readIndex: status,
  waitFor: { ...status, args: ['index'] },
  catchUp: { ...status, options: { consistency: 'string', maxStalenessMs: 'number', minIndex: 'number' } },
  barrier: { route: 'POST /barrier', role: 'write' },
  addNode: { route: 'POST /nodes/add', role: 'admin', args: member, options: adding },
  removeNode: { route: 'POST /nodes/remove', role: 'admin', args: ['node_id'], options: guarded },
  promoteNode: { route: 'POST /nodes/promote', role: 'admin', args: ['node_id'], options: reaching },
  demoteNode: { route: 'POST /nodes/demote', role: 'admin', args: ['node_id'], options: guarded },
  updateNode: { route: 'POST /nodes/update', role: 'admin', args: member, options: guarded },
  replaceNode: { ...replace, args: member, options: reaching },
  replaceNodes: { ...replace, args: ['changes'], options: reaching },
  transferLeadership: {
    route: 'POST /leadership/transfer',
    role: 'admin',
    args: ['target_node_id'],
    options: { expectedLeader: 'string' },
  },
  /** The message works only on the leader. The route works on any member, as `transferLeadership` does. */
  stepDown: { route: 'POST /leadership/stepdown', role: 'admin' },
  snapshot: { route: 'POST /snapshot', role: 'admin' },
  /** The message carries the new values. The route reads them from the configuration file. */
  updateConfig: { route: 'POST /config/reload', role: 'admin', args: ['changes'] },
  /** The message returns the first chunk in base64. Each `next` message returns another, and null follows the last. */
  backup: { route: 'GET /backup', role: 'admin', options: { consistency: 'string' } },
  /** The message takes the types of the events that the connection gets from now on, or null for all. */
  events: { route: 'GET /events', role: 'read', args: ['types'] },
} as const;

export type OperationName = keyof typeof operations;
export type OperationRoute = (typeof operations)[OperationName]['route'];
/** The operations that are a call of the node's method and nothing more. Each server has its own code for the rest. */
export type MethodName = Exclude<OperationName, 'metrics' | 'backup' | 'events'>;

export const adminOperations: Readonly<Record<OperationName, AdminOperation>> = operations;

/** Who may use a route of the table, in either form. */
export function accessTo(route: string): Required<Pick<AdminOperation, 'role' | 'allowsUsers'>> {
  const { role, allowsUsers = false } = Object.values(adminOperations).find((one) => one.route === route)!;
  return { role, allowsUsers };
}

/** Keeps `timeoutMs` and the operation's own options, so that a remote caller cannot set any other. */
export function knownOptions(name: OperationName, given: object): object {
  const { options = {} } = adminOperations[name];
  const isKnown = (key: string): boolean => key === 'timeoutMs' || Object.hasOwn(options, key);
  return Object.fromEntries(Object.entries(given).filter(([key]) => isKnown(key)));
}

/** The handler of an operation. The method validates its arguments. */
export async function callMethod(
  node: Record<MethodName, (...args: never[]) => unknown>,
  name: MethodName,
  args: readonly unknown[],
  options: object,
): Promise<unknown> {
  return Reflect.apply(node[name], node, [...args, options]);
}
