/** A method of `RaftNode` that a `call` message can name. */
export interface ServiceCall {
  /** The route of the admin API whose role and audit record the call has. A `GET` can be repeated. */
  readonly route: `${'GET' | 'POST'} /${string}`;
  /** The number of arguments before the options. Default 0. */
  readonly arity?: number;
  /** The options besides `timeoutMs` and `signal`, with their types. */
  readonly options?: Readonly<Record<string, 'number' | 'boolean' | 'string' | 'unknown'>>;
}

const guarded = { expectedIndex: 'number', dryRun: 'boolean' } as const;
const reaching = { ...guarded, reachTimeoutMs: 'number' } as const;

const calls = {
  clusterInfo: { route: 'GET /nodes' },
  stats: { route: 'GET /metrics' },
  metrics: { route: 'GET /metrics' },
  transportStats: { route: 'GET /metrics' },
  health: { route: 'GET /health/detailed' },
  healthCheck: { route: 'GET /health/detailed' },
  why: { route: 'GET /why' },
  configuration: { route: 'GET /configuration' },
  readIndex: { route: 'GET /status' },
  waitFor: { route: 'GET /status', arity: 1 },
  catchUp: { route: 'GET /status', options: { consistency: 'string', maxStalenessMs: 'number', minIndex: 'number' } },
  barrier: { route: 'POST /barrier' },
  addNode: { route: 'POST /nodes/add', arity: 3, options: { ...reaching, learner: 'boolean', metadata: 'unknown' } },
  removeNode: { route: 'POST /nodes/remove', arity: 1, options: guarded },
  promoteNode: { route: 'POST /nodes/promote', arity: 1, options: reaching },
  demoteNode: { route: 'POST /nodes/demote', arity: 1, options: guarded },
  updateNode: { route: 'POST /nodes/update', arity: 3, options: guarded },
  replaceNode: { route: 'POST /nodes/replace', arity: 3, options: reaching },
  replaceNodes: { route: 'POST /nodes/replace', arity: 1, options: reaching },
  transferLeadership: { route: 'POST /leadership/transfer', arity: 1 },
  stepDown: { route: 'POST /leadership/stepdown' },
  snapshot: { route: 'POST /snapshot' },
  updateConfig: { route: 'POST /config/reload', arity: 1 },
  /** Returns the first chunk in base64. Each `next` message returns another, and null follows the last. */
  backup: { route: 'GET /backup', options: { consistency: 'string' } },
  /** Takes the types of the events that the connection gets from now on, or null for all. */
  events: { route: 'GET /events', arity: 1 },
} as const;

export type ServiceCallName = keyof typeof calls;

export const serviceCalls: Readonly<Record<ServiceCallName, ServiceCall>> = calls;
