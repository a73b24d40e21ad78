import { plainName } from './spelling.js';

/**
 * The unknown names that throw, because ignoring one does lasting harm: `set(key, value, { ex: 60 })` would make a
 * permanent key. Each key is an option, and its value lists other names for it. A row applies to the calls that have
 * the option, and to those that name it in `rejects`.
 *
 * The table only shrinks: a new name would break the programs that pass it harmlessly.
 * docs/internals/map.md#wrong-arguments lists the cases in which such a name only warns.
 */
// biome-ignore format: one name per line would hide the rows.
export const dangerousNames = {
  // Expiry
  ttlMs: ['ex', 'px', 'exAt', 'pxAt', 'pttl', 'exp', 'expire', 'expireIn', 'expiresIn', 'expireAt', 'expiresAt',
    'expireAfter', 'expiresAfter', 'expiry', 'expiration', 'expirationTtl', 'timeToLive', 'lifetime', 'validFor',
    'validUntil', 'maxAge'],
  lease: ['leaseId'],
  keepTtl: ['ignoreLease'],
  runTimeoutMs: ['jobTimeout', 'timeLimit'],
  // Conditions
  if: ['guard', 'onlyIf', 'unless', 'precondition', 'fence', 'fencingToken'],
  condition: ['when', 'where', 'check', 'compare'],
  expect: ['nx', 'xx', 'ifAbsent', 'ifNotExists', 'ifExists', 'ifPresent', 'ifMissing', 'onlyIfAbsent', 'onlyIfNew',
    'onlyIfExists', 'onlyIfNotExists', 'createOnly', 'mustExist', 'exists', 'prevExist', 'overwrite', 'noOverwrite',
    'replace', 'upsert', 'cas', 'expected', 'version', 'ifVersion', 'expectVersion', 'expectedVersion', 'prevVersion',
    'versionstamp', 'ifRevision', 'expectedRevision', 'modRevision', 'prevIndex', 'etag', 'ifMatch', 'ifNoneMatch',
    'ifEq', 'ifValue', 'expectedValue', 'prevValue', 'oldValue'],
  ifEquals: ['value'],
  revision: ['rev', 'atRevision', 'asOf'],
  ifAvailable: ['noWait', 'nonBlocking', 'wait', 'block', 'blocking'],
  // For locks. `attempts` is not listed, because it is a job option, and a program may share one object between locks
  // and queues.
  retries: ['retry', 'maxRetries', 'retryLimit', 'retryCount', 'maxAttempts', 'tries', 'maxTries', 'noRetry'],
  max: ['min', 'maximum', 'minimum'],
  dryRun: [],
  // Selection
  prefix: ['keyPrefix', 'startsWith', 'beginsWith'],
  start: ['gt', 'gte', 'startKey', 'fromKey', 'startAt'],
  end: ['lt', 'lte', 'to', 'before', 'endKey', 'toKey', 'endAt', 'rangeEnd'],
  after: ['cursor', 'pageToken', 'startAfter', 'offset', 'skip'],
  limit: ['take', 'first', 'maxKeys', 'maxResults'],
  reverse: ['desc', 'descending'],
  filter: ['match', 'pattern', 'glob', 'regex', 'regexp', 'where', 'suffix', 'endsWith', 'exclude', 'except', 'noPut',
    'noDelete'],
  key: [],
  from: ['rev', 'startRevision', 'fromRevision', 'since', 'waitIndex'],
  group: ['groupId', 'groupKey', 'partitionKey', 'orderingKey', 'messageGroupId'],
  state: ['status'],
  olderThan: ['before', 'grace', 'age', 'count', 'id'],
  // Jobs and schedules
  dedupeKey: ['dedupe', 'dedup', 'dedupKey', 'dedupeId', 'deduplicate', 'deduplication', 'deduplicationId',
    'deduplicationKey', 'messageDeduplicationId', 'idempotencyKey', 'singleton', 'singletonKey', 'unique',
    'uniqueKey', 'jobKey', 'debounce', 'throttle'],
  jobId: [],
  attempts: ['maxAttempts', 'retry', 'retries', 'maxRetries', 'retryLimit', 'retryCount', 'tries', 'maxTries',
    'maxDeliveries', 'noRetry', 'backoffSchedule'],
  maxStalls: ['maxStalledCount'],
  defaultJobOptions: ['jobOptions', 'defaults'],
  requeue: ['discard'],
  limiter: ['rateLimit'],
  delayMs: ['startAfter', 'retryAfter', 'retryIn', 'runAfter'],
  runAt: ['notBefore', 'processAt', 'scheduledAt'],
  dependsOn: ['parent'],
  paused: ['autorun', 'autoStart', 'scheduled', 'enabled'],
  maxRuns: ['maxExecutions', 'once', 'startAt', 'startDate', 'stopAt', 'endAt', 'endDate', 'until'],
  timeZone: ['tz', 'utcOffset'],
  // Connections
  clusterId: [],
  crl: ['checkServerIdentity'],
} as const;

export type DangerousOption = keyof typeof dangerousNames;

/** The rows that list `name`, in any case, in the plural, and with any separators or unit of time. */
export function dangerousOptionsOf(name: string): DangerousOption[] {
  const spellings = [plainName(name), plainName(name.replace(/s$/i, ''))];
  return plainRows.filter(({ names }) => spellings.some((one) => names.has(one))).map(({ option }) => option);
}

const plainRows = Object.entries(dangerousNames).map(([option, others]) => ({
  option: option as DangerousOption,
  names: new Set([option, ...others].map(plainName)),
}));

/**
 * The values that only ask for the default behaviour, matched by `plainName`. For all other names, the falsy values do.
 */
const neutralValues: readonly (readonly [RegExp, readonly unknown[]])[] = [
  [/^(overwrite|replace|upsert|retry|requeue|wait|block|blocking|autorun|autostart|scheduled|enabled)$/, [true]],
  [/^(if|onlyif|condition|when)$/, [true]],
  [/value$|^(expected|ifeq|ifequals|exists|prevexist)$/, []],
  [/version$|.revision$|tries$|attempts$|^(cas|retrylimit|retrycount|maxstall.*|m(in|ax)(imum)?)$/, [false, '']],
  [/^(match|pattern|glob)$/, [false, '', '*']],
  [/^keys$/, [false, true]],
];

/**
 * Whether ignoring this option would change what the caller asked for. False for `{ nx: false }` and
 * `{ overwrite: true }`. True for `{ overwrite: false }` and `{ retries: 0 }`.
 */
export function asksForSomething(name: string, value: unknown): boolean {
  const plain = plainName(name);
  const neutral = neutralValues.find(([names]) => names.test(plain))?.[1];
  return neutral === undefined ? Boolean(value) : !neutral.includes(value);
}
