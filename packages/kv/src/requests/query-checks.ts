import {
  isObject,
  keyProblem,
  keysProblem,
  maxRangeLimit,
  optionalIntegerProblem,
  optionalTextProblem,
  type Problem,
  unknownFieldProblem,
  unknownKindProblem,
} from '../checks/fields.js';
import { etcdReadProblem } from '../etcd/checks.js';
import type { MapQuery } from '../protocol.js';
import { queueQueryProblem } from '../recipes/queue/checks.js';

export function queryProblem(query: unknown): Problem {
  if (!isObject(query)) return 'a query must be an object, such as {"type": "get", "key": "user:123"}';
  const revision = optionalIntegerProblem('revision', query.revision, 0);
  if (![undefined, 'text', 'none'].includes(query.values as string)) return 'values must be text or none';
  const type = query.type as MapQuery['type'];
  switch (type) {
    case 'get':
      return keyProblem(query.key) ?? revision;
    case 'count':
      return keysProblem(query) ?? revision;
    case 'range':
      return (
        keysProblem(query) ??
        optionalTextProblem('after', query.after) ??
        optionalIntegerProblem('limit', query.limit, 1, maxRangeLimit) ??
        (query.reverse === undefined || typeof query.reverse === 'boolean' ? revision : 'reverse must be true or false')
      );
    case 'leases':
      return optionalTextProblem('after', query.after);
    case 'etcd':
      return etcdReadProblem(query.request);
    case 'queue':
      return queueQueryProblem(query);
    case 'sizes':
      return typeof query.prefix === 'string' ? keysProblem({ prefix: query.prefix }) : 'prefix must be a string';
    case 'history':
    case 'usage':
    case 'access':
      return undefined;
    default:
      return unknownKindProblem(type, "a query's type must be get, range or count");
  }
}

export function watchProblem(query: unknown): Problem {
  if (!isObject(query)) return 'a watch must be an object with a key or a prefix';
  const { key, prefix, start, end } = query;
  const hasRange = prefix !== undefined || start !== undefined || end !== undefined;
  return (
    unknownFieldProblem('a watch', query, ['key', 'prefix', 'start', 'end']) ??
    ((key !== undefined) === hasRange
      ? "a watch needs either a key or a prefix; the prefix '' is every key"
      : undefined) ??
    (hasRange ? keysProblem(query) : keyProblem(key))
  );
}
