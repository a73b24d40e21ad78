/**
 * Says what a command changes, for the audit log. It reads the keys and names in a command, and never a value or a
 * hash.
 */

import { byStart } from '../access/ranges.js';
import { isRequestAs } from '../access/requests.js';
import { tokenIdOf } from '../access/tokens.js';
import type { AccessChange } from '../access/types.js';
import { byteRangeText, keysText, quoted } from '../access/words.js';
import type { Keys } from '../engine/operations.js';
import { treeRangeOf } from '../engine/scan.js';
import { keysOf } from '../etcd/keys.js';
import type { EtcdOutcome, EtcdWrite } from '../etcd/types.js';
import type { MapCommand, WireOperation } from '../protocol.js';
import { queuePrefix } from '../recipes/queue/layout.js';
import { type KeyRange, rangeOf } from '../store/key-range.js';
import type { ReadableStore } from '../store/store.js';
import { commandProblem, withoutPayload } from './command-checks.js';

/**
 * A command with more changes of keys than this is summarized, in up to `partsPerVerb` ranges for each kind of change.
 */
const maxListed = 32;
const partsPerVerb = 8;

interface KeyChange {
  readonly verb: string;
  readonly keys: Keys;
}

type Change = KeyChange | string;

const ofKey = (verb: string, key: string): KeyChange => ({ verb, keys: { kind: 'one', key } });
const ofRange = (verb: string, range: KeyRange): KeyChange => ({ verb, keys: { kind: 'range', range } });
const ofPrefix = (verb: string, prefix: string): KeyChange => ofRange(verb, rangeOf({ prefix }));

export function describeChanges(store: ReadableStore, given: unknown): (result?: unknown) => string[] {
  const unwrapped = withoutPayload(isRequestAs(given) ? given.request : given);
  // Log nothing of an invalid command: it has no effect, and any of its fields could leak a value.
  if (commandProblem(unwrapped) !== undefined) return () => [];
  const command = unwrapped as MapCommand;
  const request = command.type === 'etcd' ? command.request : undefined;
  const lease = command.type === 'revoke' ? command.lease : request?.op === 'revoke' ? request.lease : '';
  // Read the lease's keys now, before the revocation deletes them. A key attached while the command is in flight is
  // missed.
  const leased = store.leases.keysOf(lease).map((key) => ofKey('delete', key));
  return (result) => {
    const changes = [...changesOf(command, result as object | undefined), ...leased];
    const ofKeys = changes.filter((change) => typeof change !== 'string');
    // etcd requests and access changes report a failure in their result instead of throwing.
    const { failure } = (result ?? {}) as { readonly failure?: string };
    const texts = [...changes.filter((change) => typeof change === 'string'), ...summaryOf(ofKeys)];
    return failure === undefined ? texts : texts.map((text) => `${text} (${failure})`);
  };
}

function changesOf(command: MapCommand, result: object | undefined): Change[] {
  const { ok, id, allowed } = (result ?? {}) as { ok?: boolean; id?: string; allowed?: boolean };
  switch (command.type) {
    case 'set':
    case 'cas':
    case 'delete':
      return ok === false ? [] : [ofKey(command.type === 'delete' ? 'delete' : 'set', command.key)];
    case 'txn':
      return sideOf(ok, command.then, command.else).flatMap(stepChanges);
    case 'etcd':
      return etcdChanges(command.request, result);
    case 'grant':
      return [`grant ${id === undefined ? 'a lease' : `lease ${id}`}`];
    case 'revoke':
      return [`revoke lease ${command.lease}`];
    case 'compact':
      return [`compact the history before ${command.revision}`];
    case 'limit':
    case 'limitHistory':
    case 'memberQuota':
      return ['change the limits'];
    case 'raiseSequence':
      return [`raise the sequence number to ${command.sequence}`];
    case 'rate':
      return allowed === false || command.cost === 0 ? [] : [ofPrefix('count a call in', command.prefix)];
    case 'access':
      return command.changes.map(accessText);
    case 'keepAlive':
      return [];
  }
}

/** The steps of the branch that ran, or of both branches if the outcome is unknown. */
function sideOf<T>(held: boolean | undefined, then: readonly T[] = [], otherwise: readonly T[] = []): readonly T[] {
  if (held === undefined) return [...then, ...otherwise];
  return held ? then : otherwise;
}

function stepChanges(step: WireOperation): KeyChange[] {
  switch (step.type) {
    case 'set':
    case 'increment':
    case 'delete':
      return [ofKey(step.type, step.key)];
    case 'append':
      return [ofPrefix('append to', step.prefix)];
    case 'deleteRange':
      return [ofRange('delete', rangeOf({ prefix: step.prefix, start: step.start, end: step.end }))];
    case 'push':
    case 'queue':
      return [ofPrefix(`${step.type === 'push' ? 'push' : step.action} in`, queuePrefix(step))];
    case 'get':
    case 'range':
    case 'count':
    case 'timeToLive':
      return [];
  }
}

function etcdChanges(request: EtcdWrite, result: object | undefined): Change[] {
  switch (request.op) {
    case 'put':
      return [{ verb: 'set', keys: keysOf({ key: request.key, end: '' }) }];
    case 'delete':
      return [{ verb: 'delete', keys: keysOf(request) }];
    case 'txn': {
      const { succeeded, outcomes } = (result ?? {}) as Partial<Extract<EtcdOutcome, { readonly op: 'txn' }>>;
      return sideOf(succeeded, request.success, request.failure).flatMap((one, i) => etcdChanges(one, outcomes?.[i]));
    }
    case 'grant': {
      const { lease = request.lease } = (result ?? {}) as { lease?: string };
      return [`grant ${lease === '' ? 'a lease' : `lease ${lease}`}`];
    }
    case 'revoke':
      return [`revoke lease ${request.lease}`];
    case 'compact':
      return [`compact the history before ${request.revision}`];
    case 'disarm':
      return ['clear the alarm'];
    case 'advertise':
      return [`set the client URL of ${quoted(request.member)}`];
    case 'range':
    case 'keepAlive':
    case 'timeToLive':
      return [];
  }
}

function accessText(change: AccessChange): string {
  const words: string[] = [change.op];
  if ('user' in change) words.push(`user ${quoted(change.user)}`);
  if ('role' in change) words.push(`role ${quoted(change.role)}`);
  if ('access' in change) words.push(change.access);
  if ('start' in change) words.push(byteRangeText(change));
  if ('hash' in change || 'id' in change) words.push(`token ${'id' in change ? change.id : tokenIdOf(change.hash)}`);
  return words.join(' ');
}

/**
 * Lists the changes, or summarizes many as ranges. The ranges cover every changed key, so that the audit log hides
 * none.
 */
function summaryOf(changes: readonly KeyChange[]): string[] {
  if (changes.length <= maxListed) return [...new Set(changes.map(({ verb, keys }) => `${verb} ${keysText(keys)}`))];
  const byVerb = new Map<string, KeyRange[]>();
  for (const { verb, keys } of changes) {
    if (!byVerb.has(verb)) byVerb.set(verb, []);
    byVerb.get(verb)!.push(treeRangeOf(keys));
  }
  return [...byVerb].flatMap(([verb, ranges]) =>
    partsOf(ranges.sort(byStart)).map((part) => {
      const end = part.reduce<string | null>((last, one) => laterEnd(last, one.end), '');
      const text = keysText({ kind: 'range', range: { start: part[0]!.start, end } });
      return `${verb} ${text}${part.length === 1 ? '' : ` (${part.length} times)`}`;
    }),
  );
}

const laterEnd = (a: string | null, b: string | null): string | null =>
  a === null || b === null ? null : a > b ? a : b;

/**
 * Splits sorted ranges where adjacent keys have the shortest common prefix, so that an outlier is listed separately.
 */
function partsOf(ranges: readonly KeyRange[]): (readonly KeyRange[])[] {
  const sharedAt = (i: number): number => {
    const a = ranges[i - 1]!.start;
    const b = ranges[i]!.start;
    let length = 0;
    while (length < a.length && a[length] === b[length]) length++;
    return a === b ? Number.POSITIVE_INFINITY : length;
  };
  const gaps = ranges.slice(1).map((_, i) => ({ at: i + 1, shared: sharedAt(i + 1) }));
  const widest = gaps.filter(({ shared }) => Number.isFinite(shared)).sort((a, b) => a.shared - b.shared);
  const starts = [0, ...widest.slice(0, partsPerVerb - 1).map(({ at }) => at)].sort((a, b) => a - b);
  return starts.map((start, i) => ranges.slice(start, starts[i + 1]));
}
