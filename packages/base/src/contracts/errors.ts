/** The defaults of an error code: its flags and its HTTP status. */
interface CodeTraits {
  readonly retryable?: true;
  readonly fatal?: true;
  readonly indeterminate?: true;
  readonly httpStatus: number;
  /** The details include `problems`, a list with one sentence per problem. */
  readonly listsProblems?: true;
}

const traits = {
  RAFT_NOT_LEADER: { retryable: true, httpStatus: 503 },
  RAFT_NO_LEADER: { retryable: true, httpStatus: 503 },
  RAFT_ELECTION_TIMEOUT: { retryable: true, httpStatus: 503 },
  RAFT_LEADERSHIP_LOST: { indeterminate: true, httpStatus: 503 },
  RAFT_TERM_MISMATCH: { retryable: true, httpStatus: 409 },
  RAFT_STALE_TERM: { httpStatus: 409 },
  RAFT_NOT_STARTED: { httpStatus: 503 },
  RAFT_ALREADY_STARTED: { httpStatus: 409 },
  RAFT_STOPPED: { httpStatus: 503 },
  RAFT_NODE_NOT_FOUND: { httpStatus: 404 },
  RAFT_PEER_NOT_FOUND: { httpStatus: 404 },
  RAFT_PEER_EXISTS: { httpStatus: 409 },
  RAFT_INVALID_PEER: { httpStatus: 400 },
  RAFT_CLUSTER_MISMATCH: { fatal: true, httpStatus: 409 },
  RAFT_IDENTITY_CONFLICT: { fatal: true, httpStatus: 409 },
  RAFT_NODE_REMOVED: { fatal: true, httpStatus: 410 },
  RAFT_STORAGE_UNAVAILABLE: { retryable: true, httpStatus: 503 },
  RAFT_STORAGE_FAILED: { fatal: true, httpStatus: 500 },
  RAFT_STORAGE_CORRUPT: { fatal: true, httpStatus: 500 },
  RAFT_TRANSPORT_UNAVAILABLE: { retryable: true, httpStatus: 503 },
  RAFT_CONNECTION_FAILED: { retryable: true, httpStatus: 503 },
  RAFT_CONNECTION_TIMEOUT: { retryable: true, httpStatus: 503 },
  RAFT_CONNECTION_LIMIT: { retryable: true, httpStatus: 503 },
  RAFT_DISCOVERY_UNAVAILABLE: { retryable: true, httpStatus: 503 },
  RAFT_LOG_INCONSISTENT: { fatal: true, httpStatus: 500 },
  RAFT_COMPACTED: { httpStatus: 410 },
  RAFT_SNAPSHOT_FAILED: { retryable: true, httpStatus: 500 },
  RAFT_COMPACTION_FAILED: { retryable: true, httpStatus: 500 },
  RAFT_CONFIG_CHANGE_IN_PROGRESS: { retryable: true, httpStatus: 409 },
  RAFT_CONFIG_MISMATCH: { httpStatus: 412 },
  RAFT_UNSAFE_MEMBERSHIP: { httpStatus: 409 },
  RAFT_CATCH_UP_TIMEOUT: { retryable: true, httpStatus: 504 },
  RAFT_TRANSFER_FAILED: { retryable: true, httpStatus: 504 },
  RAFT_TRANSFER_IN_PROGRESS: { retryable: true, httpStatus: 503 },
  RAFT_INSUFFICIENT_PEERS: { httpStatus: 503 },
  RAFT_NO_AVAILABLE_PEERS: { httpStatus: 503 },
  RAFT_STALE_READ: { retryable: true, httpStatus: 503 },
  RAFT_NO_QUORUM: { retryable: true, httpStatus: 503 },
  RAFT_ALREADY_BOOTSTRAPPED: { httpStatus: 409 },
  RAFT_INVALID_CONFIG: { fatal: true, httpStatus: 400, listsProblems: true },
  RAFT_VALIDATION: { fatal: true, httpStatus: 400, listsProblems: true },
  RAFT_INVALID_COMMAND: { httpStatus: 400 },
  RAFT_COMMAND_TOO_LARGE: { httpStatus: 413 },
  RAFT_OVERLOADED: { retryable: true, httpStatus: 429 },
  RAFT_RATE_LIMITED: { retryable: true, httpStatus: 429 },
  RAFT_UNAUTHENTICATED: { httpStatus: 401 },
  RAFT_FORBIDDEN: { httpStatus: 403 },
  RAFT_TIMEOUT: { httpStatus: 504 },
  RAFT_SESSION_EXPIRED: { httpStatus: 410 },
  RAFT_SESSION_CONFLICT: { httpStatus: 409 },
  RAFT_LEASE_EXPIRED: { httpStatus: 410 },
  RAFT_LIMIT_EXCEEDED: { httpStatus: 422 },
  RAFT_QUOTA_EXCEEDED: { httpStatus: 507 },
  RAFT_CONDITION_FAILED: { httpStatus: 412 },
  RAFT_JOB_FAILED: { httpStatus: 422 },
  RAFT_COMMAND_REJECTED: { httpStatus: 422 },
  RAFT_STATE_MACHINE_FAILED: { fatal: true, httpStatus: 500 },
  RAFT_UNSUPPORTED_VERSION: { httpStatus: 426 },
  RAFT_INTERNAL: { fatal: true, httpStatus: 500 },
} as const satisfies Record<string, CodeTraits>;

/** The code of a `RaftError`. Codes are stable across major versions, while message texts may change. */
export type RaftErrorCode = keyof typeof traits;

/** All error codes. */
export const raftErrorCodes: readonly RaftErrorCode[] = Object.freeze(Object.keys(traits) as RaftErrorCode[]);

export interface RaftErrorOptions {
  readonly cause?: unknown;
  /** Plain data that helps the caller decide: ids, indexes, limits. */
  readonly details?: Readonly<Record<string, unknown>>;
  /**
   * This flag and the next two override the defaults of the error code. For example, a timeout is retryable only if the
   * operation had no effect.
   */
  readonly retryable?: boolean;
  readonly indeterminate?: boolean;
  readonly fatal?: boolean;
}

/** The serialized form of an error: for HTTP, peers and logs. */
export interface RaftErrorJson {
  readonly code: RaftErrorCode;
  readonly message: string;
  readonly details: Readonly<Record<string, unknown>>;
  readonly retryable: boolean;
  readonly fatal: boolean;
  readonly indeterminate: boolean;
}

/** Set on every instance, so that errors from another installed copy are recognised. */
const brand = Symbol.for('@raft/core/RaftError');

const fixed = { writable: false, configurable: false };

/**
 * Makes the existing fields read-only. The error is not frozen, because pino marks the errors it logs and throws if it
 * cannot.
 */
function fix(error: RaftError): void {
  for (const name of Object.getOwnPropertyNames(error)) if (name !== 'stack') Object.defineProperty(error, name, fixed);
}

/** The base class of all errors that the packages throw. Immutable. */
export class RaftError extends Error {
  readonly code: RaftErrorCode;
  readonly details: Readonly<Record<string, unknown>>;
  /** A retry may succeed and cannot apply the operation twice. */
  readonly retryable: boolean;
  /** The node cannot continue; a retry is pointless until an operator acts. */
  readonly fatal: boolean;
  /** The operation may have taken effect, or may still. */
  readonly indeterminate: boolean;
  readonly httpStatus: number;

  /** `message` says what happened, to what, and what to do next. */
  constructor(code: RaftErrorCode, message: string, options: RaftErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    const own: CodeTraits = traits[code];
    this.name = 'RaftError';
    this.code = code;
    const problems = own.listsProblems === true ? { problems: [message] } : {};
    this.details = Object.freeze({ ...problems, ...options.details });
    this.indeterminate = options.indeterminate ?? own.indeterminate ?? false;
    this.retryable = !this.indeterminate && (options.retryable ?? own.retryable ?? false);
    this.fatal = options.fatal ?? own.fatal ?? false;
    this.httpStatus = own.httpStatus;
    Object.defineProperty(this, brand, { value: true });
    if (new.target === RaftError) fix(this);
  }

  /**
   * Set by a subclass to define its `instanceof` check: the error code that an instance has, and optionally a field
   * that it must have.
   */
  protected static readonly only: { readonly code: RaftErrorCode; readonly field?: string } | null = null;

  /**
   * Makes `instanceof` work for errors that were deserialized, or created by another installed copy of this package. It
   * ignores the prototype chain: any `RaftError` is an instance of a subclass if it has the code, and the field if any,
   * that the subclass declares in `only`.
   */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (typeof value !== 'object' || value === null || !(brand in value)) return false;
    const { only } = this;
    if (only === null) return true;
    return 'code' in value && value.code === only.code && (only.field === undefined || only.field in value);
  }

  /** A failed assertion: a bug in this package. */
  static internal(what: string): RaftError {
    return new RaftError('RAFT_INTERNAL', `a bug in @raft/core: ${what}. Please report it with the log of this node`);
  }

  /** Returns `value` if it is a `RaftError`; otherwise wraps it as the cause of an error with the code `fallback`. */
  static from(value: unknown, fallback: RaftErrorCode = 'RAFT_INTERNAL'): RaftError {
    if (value instanceof RaftError) return value;
    return new RaftError(fallback, messageOf(value), { cause: value });
  }

  /** The inverse of `toJSON`. An unknown code becomes `RAFT_INTERNAL`. */
  static fromJSON(json: Omit<RaftErrorJson, 'fatal'> & { readonly fatal?: boolean }): RaftError {
    const { code, message, details, retryable, indeterminate, fatal } = json;
    const options = {
      details,
      retryable,
      indeterminate,
      ...(fatal === false && Object.hasOwn(traits, code) && { fatal }),
    };
    if (code === 'RAFT_NOT_LEADER') return new NotLeaderError(details as unknown as NotLeaderDetails);
    if (code === 'RAFT_NO_QUORUM' && isNoQuorumDetails(details)) return new NoQuorumError(details);
    if (code === 'RAFT_STALE_TERM' && isStaleTermDetails(details)) return new StaleTermError(details);
    if (code === 'RAFT_NO_LEADER') return new NoLeaderError(message, options);
    if (code === 'RAFT_LEADERSHIP_LOST') return new LeadershipLostError(message, options);
    if (code === 'RAFT_TIMEOUT') return new TimeoutError(message, options);
    return new RaftError(Object.hasOwn(traits, code) ? code : 'RAFT_INTERNAL', message, options);
  }

  toJSON(): RaftErrorJson {
    const { code, message, details, retryable, fatal, indeterminate } = this;
    return { code, message, details, retryable, fatal, indeterminate };
  }
}

/** Any value can be thrown, including one that cannot be converted to a string. */
function messageOf(value: unknown): string {
  try {
    return String(value instanceof Error ? value.message : value);
  } catch {
    return 'the thrown value cannot be converted to a string';
  }
}

interface NotLeaderDetails {
  readonly nodeId: string;
  readonly leaderId: string | null;
  /** `host:port` of the leader's transport. */
  readonly leaderAddress: string | null;
}

/** This node is not the leader. The operation had no effect. */
export class NotLeaderError extends RaftError {
  protected static override readonly only = { code: 'RAFT_NOT_LEADER', field: 'leaderId' } as const;
  readonly nodeId: string;
  readonly leaderId: string | null;
  readonly leaderAddress: string | null;

  constructor(details: NotLeaderDetails) {
    super('RAFT_NOT_LEADER', `node ${details.nodeId} is not the leader: ${leaderHint(details)}`, {
      details: { ...details },
    });
    this.name = 'NotLeaderError';
    this.nodeId = details.nodeId;
    this.leaderId = details.leaderId;
    this.leaderAddress = details.leaderAddress;
    fix(this);
  }
}

function leaderHint({ nodeId, leaderId }: NotLeaderDetails): string {
  if (leaderId === null) return 'no leader is known yet';
  return leaderId === nodeId ? 'it is transferring leadership; try again' : `send the request to ${leaderId}`;
}

interface NoQuorumDetails {
  /** Voters that a quorum needs; 0 before there is a cluster. */
  readonly required: number;
  /** Reachable voters; null if this node has no contact with a leader, which alone knows them. */
  readonly available: number | null;
  /** The ids of the unreachable voters; null in the same case. */
  readonly missing: readonly string[] | null;
}

/** Too few voters are reachable to commit. The operation had no effect. */
export class NoQuorumError extends RaftError {
  protected static override readonly only = { code: 'RAFT_NO_QUORUM', field: 'required' } as const;
  readonly required: number;
  readonly available: number | null;
  readonly missing: readonly string[] | null;

  constructor(details: NoQuorumDetails) {
    super('RAFT_NO_QUORUM', noQuorumMessage(details), { details: { ...details } });
    this.name = 'NoQuorumError';
    this.required = details.required;
    this.available = details.available;
    this.missing = details.missing;
    fix(this);
  }
}

/** This node knows of no leader. The operation had no effect. */
export class NoLeaderError extends RaftError {
  protected static override readonly only = { code: 'RAFT_NO_LEADER' } as const;

  constructor(
    message = 'no leader is known: try again in a moment, and see why() if this persists',
    options?: RaftErrorOptions,
  ) {
    super('RAFT_NO_LEADER', message, options);
    this.name = 'NoLeaderError';
    fix(this);
  }
}

/** Leadership was lost while the operation was in progress. */
export class LeadershipLostError extends RaftError {
  protected static override readonly only = { code: 'RAFT_LEADERSHIP_LOST' } as const;

  constructor(message: string, options?: RaftErrorOptions) {
    super('RAFT_LEADERSHIP_LOST', message, options);
    this.name = 'LeadershipLostError';
    fix(this);
  }
}

/** The deadline passed. `indeterminate` if the operation may still take effect. */
export class TimeoutError extends RaftError {
  protected static override readonly only = { code: 'RAFT_TIMEOUT' } as const;

  constructor(message: string, options?: RaftErrorOptions) {
    super('RAFT_TIMEOUT', message, options);
    this.name = 'TimeoutError';
    fix(this);
  }
}

interface StaleTermDetails {
  readonly currentTerm: number;
  readonly receivedTerm: number;
}

/** The request was for the leader of an earlier term. It had no effect. */
export class StaleTermError extends RaftError {
  protected static override readonly only = { code: 'RAFT_STALE_TERM', field: 'currentTerm' } as const;
  readonly currentTerm: number;
  readonly receivedTerm: number;

  constructor({ currentTerm, receivedTerm }: StaleTermDetails) {
    const what = `the request was for the leader of term ${receivedTerm}, but the current term is ${currentTerm}`;
    super('RAFT_STALE_TERM', `${what}: check the current leader before you retry`, {
      details: { currentTerm, receivedTerm },
    });
    this.name = 'StaleTermError';
    this.currentTerm = currentTerm;
    this.receivedTerm = receivedTerm;
    fix(this);
  }
}

type Details = RaftErrorJson['details'];

function isNoQuorumDetails(details: Details): details is Details & NoQuorumDetails {
  const { required, available, missing } = details;
  if (typeof required !== 'number') return false;
  return (available === null && missing === null) || (typeof available === 'number' && Array.isArray(missing));
}

function isStaleTermDetails(details: Details): details is Details & StaleTermDetails {
  return typeof details.currentTerm === 'number' && typeof details.receivedTerm === 'number';
}

function noQuorumMessage({ required, available, missing }: NoQuorumDetails): string {
  // A node that is not running knows no voters either.
  if (required === 0) {
    return 'there is no quorum: this node is not running, or has no cluster yet; its health says which, and what to do';
  }
  if (missing === null) {
    return `this node has no contact with a leader, so it cannot confirm a quorum of ${required} voters; check its network and peers`;
  }
  const heard = `only ${available} of the ${required} voters that a quorum needs are reachable`;
  return `${heard}: bring back ${missing.join(' or ')}`;
}

const rejectionBrand = Symbol.for('@raft/core/CommandRejected');

/**
 * Thrown by a state machine's `apply` to reject a command. The decision must be deterministic. The caller's `details` have
 * the `reason`, and the `name` and `code` of a subclass or else of the `cause`.
 */
export class CommandRejected extends Error {
  /** Plain data for the caller, the same on every node. */
  readonly reason: unknown;

  constructor(message: string, reason: unknown = message, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.name = 'CommandRejected';
    this.reason = reason;
    Object.defineProperty(this, rejectionBrand, { value: true });
  }

  /** Also true for the class of another installed copy of this package. Subclasses keep the ordinary check. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (this !== CommandRejected) return Function.prototype[Symbol.hasInstance].call(this, value);
    return typeof value === 'object' && value !== null && rejectionBrand in value;
  }
}

function hasCode(value: unknown, code: RaftErrorCode): boolean {
  return value instanceof RaftError && value.code === code;
}

export const isNotLeaderError = (value: unknown): boolean => hasCode(value, 'RAFT_NOT_LEADER');
export const isNoLeaderError = (value: unknown): boolean => hasCode(value, 'RAFT_NO_LEADER');
export const isNoQuorumError = (value: unknown): boolean => hasCode(value, 'RAFT_NO_QUORUM');
export const isStaleTermError = (value: unknown): boolean => hasCode(value, 'RAFT_STALE_TERM');

/** Whether a retry may succeed and cannot apply the operation twice. All retry logic uses this. */
export const isRetryable = (value: unknown): boolean => value instanceof RaftError && value.retryable;
/** Whether the node cannot continue. */
export const isFatal = (value: unknown): boolean => value instanceof RaftError && value.fatal;
/** Whether the operation may have taken effect, or may still. */
export const isIndeterminate = (value: unknown): boolean => value instanceof RaftError && value.indeterminate;

export function stoppedDuringStart(nodeId: string): RaftError {
  return new RaftError('RAFT_STOPPED', `node ${nodeId} was stopped during its start`);
}
