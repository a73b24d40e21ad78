import { accessChangesProblem } from '../access/checks.js';
import {
  type Fields,
  integerProblem,
  isObject,
  keyProblem,
  keysProblem,
  leaseProblem,
  maxOperations,
  maxRaisedSequence,
  optionalIntegerProblem,
  type Problem,
  plainValueProblem,
  sequenceDigits,
  ttlProblem,
  unknownFieldProblem,
  unknownKindProblem,
  valueProblem,
  wireValueProblem,
} from '../checks/fields.js';
import { isJsonText } from '../etcd/bytes.js';
import { etcdWriteProblem } from '../etcd/checks.js';
import { hasBounds, type MapCommand, newLease, type WireOperation } from '../protocol.js';
import { deliveryConditionProblem, pushProblem, queueStepProblem } from '../recipes/queue/checks.js';
import { rateProblem } from '../recipes/rate/command.js';
import { limitRanges } from '../store/limits.js';
import { queryProblem } from './query-checks.js';

const comparisons: readonly unknown[] = [undefined, '=', '!=', '<', '<=', '>', '>='];

/** Flattens the common command shape `{ type, payload: { key, … } }` to `{ type, key, … }`. */
export function withoutPayload(command: unknown): unknown {
  const { type, payload } = (command ?? {}) as Fields;
  return typeof payload === 'object' && payload !== null ? { ...payload, type } : command;
}

/** Commands are untrusted, so every field is checked. The result depends only on the command, so all nodes agree. */
export function commandProblem(command: unknown): Problem {
  if (!isObject(command)) return 'a command must be an object';
  const type = command.type as MapCommand['type'];
  switch (type) {
    case 'set':
      if (command.expect !== undefined) return 'a set command takes no expect field: use cas';
      return keyProblem(command.key) ?? plainValueProblem(command);
    case 'cas':
      return keyProblem(command.key) ?? plainValueProblem(command) ?? expectationProblem(command.expect);
    case 'delete':
      return keyProblem(command.key) ?? (command.expect === undefined ? undefined : expectationProblem(command.expect));
    case 'txn':
      return (
        (command.grantMs === undefined ? only(command, 'if', 'then', 'else') : grantProblem(command)) ??
        listProblem('if', command.if, conditionProblem) ??
        listProblem('then', command.then, command.grantMs === undefined ? operationProblem : leasedProblem) ??
        listProblem('else', command.else, operationProblem)
      );
    case 'etcd':
      return only(command, 'request') ?? etcdWriteProblem(command.request);
    case 'grant':
      return only(command, 'ttlMs') ?? ttlProblem(command.ttlMs);
    case 'keepAlive':
    case 'revoke':
      return only(command, 'lease') ?? leaseProblem(command.lease);
    case 'compact':
      return only(command, 'revision') ?? integerProblem('revision', command.revision, 0);
    case 'limitHistory':
      return (
        only(command, 'maxChanges', 'maxBytes') ??
        optionalIntegerProblem('maxChanges', command.maxChanges, 1, 10_000_000) ??
        optionalIntegerProblem('maxBytes', command.maxBytes, 1)
      );
    case 'limit':
      return only(command, ...Object.keys(limitRanges)) ?? limitsProblem(command);
    case 'raiseSequence':
      return only(command, 'sequence') ?? integerProblem('sequence', command.sequence, 0, maxRaisedSequence);
    case 'rate':
      return rateProblem(command);
    case 'access':
      return only(command, 'changes') ?? accessChangesProblem(command.changes);
    case 'memberQuota':
      return only(command, 'member', 'quotaBytes', 'members') ?? memberQuotaProblem(command);
    default:
      return unknownKindProblem(
        type,
        "a command's type must be set, cas, delete, txn, grant, keepAlive, revoke, compact or limitHistory",
      );
  }
}

function grantProblem(txn: Fields): Problem {
  return only(txn, 'if', 'then', 'else', 'grantMs') ?? ttlProblem(txn.grantMs);
}

/**
 * Validates a step of a transaction that grants a lease. A `set` or `append` may give `newLease` in place of a lease
 * id.
 */
function leasedProblem(step: Fields): Problem {
  const isWrite = step.type === 'set' || step.type === 'append';
  return operationProblem(isWrite && step.lease === newLease ? { ...step, lease: '1' } : step);
}

/** Validates the limits of a `limit` command. Null is valid, and resets a limit to its default. */
export function limitsProblem(limits: Fields): Problem {
  const problems = Object.entries(limitRanges).map(([name, [min, max]]) =>
    optionalIntegerProblem(name, limits[name] ?? undefined, min, max),
  );
  return problems.find((problem) => problem !== undefined);
}

function memberQuotaProblem({ member, quotaBytes, members }: Fields): Problem {
  const isId = (id: unknown): boolean => typeof id === 'string' && id.length <= 128;
  const isList = Array.isArray(members) && members.length <= 1_000 && members.every(isId);
  return isId(member) && isList
    ? integerProblem('quotaBytes', quotaBytes, 1)
    : 'the type memberQuota is reserved for members';
}

function only(fields: Fields, ...known: readonly string[]): Problem {
  return unknownFieldProblem(String(fields.type), fields, ['type', ...known]);
}

export function expectationProblem(expect: unknown): Problem {
  if (!isObject(expect)) return 'an expectation must be an object';
  if ('version' in expect === 'value' in expect) return 'an expectation must have either a version or a value';
  if ('value' in expect) return valueProblem(expect.value);
  const version = expect.version;
  if (Number.isSafeInteger(version) && (version as number) >= 0) return undefined;
  return 'an expected version must be a non-negative integer';
}

function listProblem(name: string, list: unknown, problemOf: (item: Fields) => Problem): Problem {
  if (list === undefined) return undefined;
  if (!Array.isArray(list)) return `${name} must be an array`;
  if (list.length > maxOperations) return `${name} must have at most ${maxOperations} items`;
  for (const [i, item] of (list as readonly unknown[]).entries()) {
    const problem = isObject(item) ? problemOf(item) : 'it must be an object';
    if (problem !== undefined) return `${name}[${i}]: ${problem}`;
  }
  return undefined;
}

export function conditionProblem(condition: Fields): Problem {
  const { key, op } = condition;
  const having = (...known: readonly string[]): Problem => unknownFieldProblem('this condition', condition, known);
  if (condition.queue !== undefined) return deliveryConditionProblem(condition);
  if (!comparisons.includes(op)) return `op must be one of ${comparisons.slice(1).join(' ')}`;
  if (condition.exists !== undefined) {
    const isFlag = typeof condition.exists === 'boolean';
    return having('key', 'exists') ?? (isFlag ? keyProblem(key) : 'exists must be true or false');
  }
  if (condition.count !== undefined) {
    const problem = typeof condition.prefix === 'string' ? undefined : 'prefix must be a string';
    const bounds = hasBounds(condition) ? ['start', 'end'] : [];
    return (
      having('prefix', 'count', 'op', ...bounds) ??
      problem ??
      keysProblem(condition) ??
      integerProblem('count', condition.count, 0)
    );
  }
  if (condition.version !== undefined) {
    return having('key', 'version', 'op') ?? keyProblem(key) ?? integerProblem('version', condition.version, 0);
  }
  if (condition.value === undefined) return 'a condition needs one of version, value, exists and count';
  const isOrdered = condition.encoding === undefined && ['number', 'string'].includes(typeof condition.value);
  if (op !== undefined && op !== '=' && op !== '!=' && !isOrdered) return `${op} needs a number or a string`;
  return having('key', 'value', 'op', 'encoding') ?? keyProblem(key) ?? wireValueProblem(condition);
}

export function operationProblem(operation: Fields): Problem {
  const { key, prefix, start, end } = operation;
  const type = operation.type as WireOperation['type'];
  switch (type) {
    case 'set':
      return writeProblem(operation, 'key') ?? keyProblem(key);
    case 'append':
      if (typeof prefix !== 'string') return 'prefix must be a string';
      return writeProblem(operation, 'prefix') ?? keyProblem(prefix + '0'.repeat(sequenceDigits));
    case 'increment': {
      const by = operation.by === undefined || Number.isSafeInteger(operation.by) ? undefined : 'by must be an integer';
      return only(operation, 'key', 'by', 'lease', 'ttlMs') ?? keyProblem(key) ?? by ?? expiryProblem(operation);
    }
    case 'delete':
    case 'get':
      return only(operation, 'key') ?? keyProblem(key);
    case 'deleteRange': {
      const isOpen = prefix === undefined && start === undefined && end === undefined;
      const open = isOpen ? "deleteRange needs a prefix, a start or an end; the prefix '' is every key" : undefined;
      return only(operation, 'prefix', 'start', 'end') ?? open ?? keysProblem(operation);
    }
    case 'range':
      return only(operation, 'prefix', 'start', 'end', 'after', 'limit', 'reverse') ?? queryProblem(operation);
    case 'count':
      return only(operation, 'prefix', 'start', 'end') ?? queryProblem(operation);
    case 'push':
      return pushProblem(operation);
    case 'queue':
      return queueStepProblem(operation);
    case 'timeToLive':
      if (typeof prefix === 'string') return only(operation, 'prefix');
      return only(operation, 'lease') ?? leaseProblem(operation.lease);
    default:
      return unknownKindProblem(
        type,
        'type must be set, append, increment, delete, deleteRange, get, range, count or timeToLive',
      );
  }
}

function writeProblem(operation: Fields, place: string): Problem {
  return (
    only(operation, place, 'value', 'lease', 'ttlMs', 'encoding') ??
    (operation.encoding === 'json' ? jsonTextProblem(operation.value) : wireValueProblem(operation)) ??
    expiryProblem(operation)
  );
}

function jsonTextProblem(text: unknown): Problem {
  return typeof text === 'string' && isJsonText(text) ? undefined : 'a value with the encoding json must be JSON text';
}

function expiryProblem({ lease, ttlMs }: Fields): Problem {
  if (lease === undefined) return ttlMs === undefined ? undefined : ttlProblem(ttlMs);
  return ttlMs === undefined ? leaseProblem(lease) : 'give either lease or ttlMs';
}
