import { spellingsOf } from './spelling.js';

/**
 * What Redis, etcd and common queues call each feature, in lower case and without a unit. A call that ignored such a name would
 * give a wrong result: `set(key, value, { ex: 60 })` would make a permanent key.
 */
const otherNames: Readonly<Record<string, string>> = {
  ttlMs:
    'pttl timetolive ex px exat pxat exp expire expiry expiration expirationttl expirein expiresin expireat expiresat expireafter expiresafter maxage lifetime',
  lease: 'leaseid',
  renew: 'autorenew keepalive',
  expect:
    'expected expectedversion expectedvalue expectedrevision nx xx cas if onlyif ifexist ifnotexist ifabsent ifmatch ifnonematch ifversion ifvalue overwrite prevexist prevvalue previndex prevversion',
  revision: 'rev atrevision modrevision asof',
  minIndex: 'minrevision minversion afterindex',
  acknowledged: 'ack acked',
  signal: 'abortsignal abortcontroller',
  timeoutMs: 'deadline wait maxwait acquiretimeout waittimeout',

  prefix: 'keyprefix',
  recursive: 'recurse withprefix',
  limit: 'pagesize',
  filter: 'where suffix regex regexp',

  permits: 'permit limit max slot capacity concurrency',
  ifAvailable: 'nowait block blocking nonblocking',
  timeZone: 'tz zone utcoffset',
  missed: 'catchup misfire',
  delayMs: 'runat notbefore startafter runafter visibleafter',
  ackWithinMs: 'visibilitytimeout ackwait acktimeout lockduration',
  keepResultsMs: 'removeoncomplete retention',
  dedupeKey: 'dedupe deduplication deduplicationid unique singletonkey',
  group: 'groupid groupkey partitionkey orderingkey',
  attempts: 'retry retries maxretries maxattempts maxdeliveries retrylimit',
  backoff: 'retrydelay retrybackoff',
  concurrency: 'parallel parallelism prefetch',
  rate: 'limiter ratelimit',
  tls: 'ssl secure https ca cert',
};

/** Everyday words, as in the context of a request. They stand for an option only in a call that has it. */
const vagueNames: Readonly<Record<string, string>> = {
  start: 'from gte begin startkey fromkey',
  end: 'to lt lte until before endkey tokey rangeend',
  after: 'startafter gt cursor next offset skip page pagetoken',
  reverse: 'desc descending order sortorder sort direction',
  from: 'rev revision startrevision fromrevision index startindex fromindex since after',
  initial: 'includeinitial existing includeexisting snapshot',
  session: 'sequence idempotencykey',
  cost: 'weight amount',
  then: 'steps ops operations',
  mode: 'shared exclusive',
  graceful: 'force immediate immediately',
  now: 'start startdate starttime startat date time',
  dir: 'data datadir datadirectory datafolder datapath folder directory path',
  id: 'node nodeid nodename name',
  peers: 'members nodes servers hosts',
};

/** For these names, `false` and 0 ask for something: `{ overwrite: false }`, `{ version: 0 }`. */
const meantWhenOff =
  /^(expect|prev|if(version|value|match))|version|rev(ision)?$|value|overwrite|requeue|block|wait|timeout|retr|scheduled|autorun|^min$/;
const usualValues: ReadonlyMap<string, unknown> = new Map(
  Object.entries({
    overwrite: true,
    requeue: true,
    page: 1,
    order: 'asc',
    sort: 'asc',
    sortorder: 'asc',
    direction: 'asc',
  }),
);

/** Whether `name` is `feature` in another case or unit, or what another library calls it. */
export function isNameOf(name: string, feature: string): boolean {
  return isAmong(name, `${spellingsOf(feature)[1]} ${otherNames[feature] ?? ''}`);
}

/** Like `isNameOf`, for an option that the call has. */
export function standsFor(name: string, option: string): boolean {
  return isNameOf(name, option) || isAmong(name, vagueNames[option] ?? '');
}

function isAmong(name: string, list: string): boolean {
  const names: string[] = list.match(/\S+/g) ?? [];
  return spellingsOf(name).some((spelling) => names.includes(spelling));
}

/** Whether the property asks for what happens anyway, as `{ nx: false }` and `{ order: 'asc' }` do. */
export function asksForNothing(name: string, value: unknown): boolean {
  const [spelling] = spellingsOf(name);
  return value ? usualValues.get(spelling) === value : !meantWhenOff.test(spelling);
}
