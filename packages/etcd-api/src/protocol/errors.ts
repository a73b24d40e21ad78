import { RaftError } from '@raft/core';
import { GrpcError, Status } from '../grpc/status.js';

/** etcd's clients recognize an error by its code and its exact text. */
const errors = {
  emptyKey: [Status.invalidArgument, 'key is not provided'],
  keyNotFound: [Status.invalidArgument, 'key not found'],
  valueProvided: [Status.invalidArgument, 'value is provided'],
  leaseProvided: [Status.invalidArgument, 'lease is provided'],
  tooManyOperations: [Status.invalidArgument, 'too many operations in txn request'],
  duplicateKey: [Status.invalidArgument, 'duplicate key given in txn request'],
  invalidSort: [Status.invalidArgument, 'invalid sort option'],
  requestTooLarge: [Status.invalidArgument, 'request is too large'],
  compacted: [Status.outOfRange, 'mvcc: required revision has been compacted'],
  futureRevision: [Status.outOfRange, 'mvcc: required revision is a future revision'],
  leaseNotFound: [Status.notFound, 'requested lease not found'],
  leaseExists: [Status.failedPrecondition, 'lease already exists'],
  leaseTooLong: [Status.outOfRange, 'too large lease TTL'],
  badTransferee: [Status.failedPrecondition, 'bad leader transferee'],
  authNotEnabled: [Status.failedPrecondition, 'authentication is not enabled'],
  tooManyRequests: [Status.resourceExhausted, 'too many requests'],
  quotaExceeded: [Status.resourceExhausted, 'mvcc: database space exceeded'],
  permissionDenied: [Status.permissionDenied, 'permission denied'],
  invalidAuthToken: [Status.unauthenticated, 'invalid auth token'],
  userEmpty: [Status.invalidArgument, 'user name is empty'],
  authFailed: [Status.invalidArgument, 'authentication failed, invalid user ID or password'],
  userExists: [Status.failedPrecondition, 'user name already exists'],
  userNotFound: [Status.failedPrecondition, 'user name not found'],
  roleEmpty: [Status.invalidArgument, 'role name is empty'],
  roleExists: [Status.failedPrecondition, 'role name already exists'],
  roleNotFound: [Status.failedPrecondition, 'role name not found'],
  roleNotGranted: [Status.failedPrecondition, 'role is not granted to the user'],
  permissionNotGiven: [Status.invalidArgument, 'permission not given'],
  permissionNotGranted: [Status.failedPrecondition, 'permission is not granted to the role'],
  rootUserMissing: [Status.failedPrecondition, 'root user does not exist'],
  rootRoleMissing: [Status.failedPrecondition, 'root user does not have root role'],
  rootRequired: [Status.invalidArgument, 'invalid auth management'],
  noLeader: [Status.unavailable, 'no leader'],
  stopped: [Status.unavailable, 'server stopped'],
  timeout: [Status.unavailable, 'request timed out'],
  // Ours.
  invalidCompare: [Status.invalidArgument, 'invalid compare result or target'],
  resultTooLarge: [
    Status.resourceExhausted,
    'a write may return at most 8 MiB; nothing was changed. Read the keys separately',
  ],
  limitExceeded: [
    Status.resourceExhausted,
    'the request would visit too many keys or bytes; nothing was changed. Split it up, or see docs/reference/limits.md',
  ],
  tooLarge: [Status.resourceExhausted, 'users and roles may take at most 2 MiB: remove some'],
  tokenNotFound: [Status.notFound, 'token not found'],
  notUpgraded: [Status.unavailable, "some members do not support etcd's protocol: upgrade all members"],
} as const;

export function etcdError(name: keyof typeof errors): GrpcError {
  const [status, text] = errors[name];
  return new GrpcError(status, `etcdserver: ${text}`);
}

// All calls share these, because an overloaded server ends thousands a second, and a stack trace is costly.
const tooManyRequests = etcdError('tooManyRequests');
const timeout = etcdError('timeout');
const noLeader = etcdError('noLeader');

const denials: ReadonlySet<string> = new Set(
  (['permissionDenied', 'invalidAuthToken', 'userEmpty', 'authFailed'] as const).map((name) => etcdError(name).message),
);

/** Whether it says that the caller is unknown or lacks a permission. */
export const isDenial = (error: unknown): boolean => error instanceof GrpcError && denials.has(error.message);

export function unimplemented(what: string): GrpcError {
  return new GrpcError(Status.unimplemented, `${what} is not offered by this server: see docs/guides/etcd.md`);
}

/** A write whose outcome is unknown is always `request timed out`, which is what etcd says then. */
export function grpcErrorOf(error: unknown): GrpcError {
  if (error instanceof GrpcError) return error;
  if (!(error instanceof RaftError)) return new GrpcError(Status.unknown, String(error));
  if (error.indeterminate) return timeout;
  switch (error.code) {
    case 'RAFT_COMMAND_TOO_LARGE':
      return etcdError('requestTooLarge');
    case 'RAFT_INVALID_COMMAND':
      return new GrpcError(Status.invalidArgument, error.message);
    case 'RAFT_OVERLOADED':
      return tooManyRequests;
    case 'RAFT_UNAUTHENTICATED':
    case 'RAFT_FORBIDDEN':
      return etcdError('permissionDenied');
    case 'RAFT_NO_LEADER':
    case 'RAFT_NO_QUORUM':
    case 'RAFT_ELECTION_TIMEOUT':
    case 'RAFT_NOT_STARTED':
      return noLeader;
    case 'RAFT_UNSUPPORTED_VERSION':
      return etcdError('notUpgraded');
    default:
      if (error.code === 'RAFT_STOPPED' || error.fatal) return etcdError('stopped');
      if (error.code === 'RAFT_TIMEOUT' || error.retryable) return timeout;
      return new GrpcError(Status.unknown, `${error.code}: ${error.message}`);
  }
}
