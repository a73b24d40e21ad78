import { Meter, type WorkLimits } from '../engine/meter.js';
import type { Condition, Expiry, Keys, Step } from '../engine/operations.js';
import { Refusal } from '../engine/refusal.js';
import { rangeOf } from '../store/key-range.js';
import type { ReadableStore } from '../store/store.js';
import { since } from '../versions.js';
import { type AccessModel, type Grants, rootRole } from './model.js';
import { byteRangeOf } from './ranges.js';
import { tokenIdOf } from './tokens.js';
import type { Denial, KvPrincipal } from './types.js';
import { keysText } from './words.js';

/** The parts of the map that decide a permission. */
export interface GuardedMap {
  readonly store: ReadableStore;
  readonly access: AccessModel;
  readonly settings: { readonly workLimits: WorkLimits };
}

type Need = keyof Grants;

const one = (key: string): Keys => ({ kind: 'one', key });
const withPrefix = (prefix: string): Keys => ({ kind: 'range', range: rangeOf({ prefix }) });
const denied = (kind: Denial, problem: string): Refusal => new Refusal({ kind, problem });

/**
 * Returns the permission checker for a request's sender (its principal), or undefined if the sender has full access.
 * Throws a `Refusal` if the user is unknown, its credential was revoked, or a required user is missing.
 */
export function guardOf(map: GuardedMap, principal: KvPrincipal | undefined): Guard | undefined {
  if (principal === undefined) return undefined;
  const { access } = map;
  const { user: name, login, token } = principal;
  if (name === null) {
    if (access.enabled) throw denied('userEmpty', 'authentication is enabled, and the request names no user');
    return undefined;
  }
  const user = access.users.get(name);
  const hasToken = token === undefined || user?.tokens.some((hash) => tokenIdOf(hash) === token) === true;
  if (!hasToken || (login !== undefined && login !== user?.login)) {
    throw denied('invalidAuthToken', `the credential of the user '${name}' was revoked`);
  }
  if (user === undefined) throw denied('permissionDenied', `there is no user '${name}'`);
  return user.roles.includes(rootRole) ? undefined : new Guard(map, name, access.grantsOf(user));
}

/** Whether new leases record their owner. */
const marksOwners = ({ access, store }: GuardedMap): boolean => access.enabled && store.version >= since.leaseOwners;

/**
 * The owner to record in the leases that a request grants: the name of a restricted user, or '' (which is no user's
 * name) for a caller with full access. The latter records no owner unless `marksOwners` holds.
 */
export const leaseOwnerOf = (map: GuardedMap, guard: Guard | undefined): string | undefined =>
  guard?.user ?? (marksOwners(map) ? '' : undefined);

/**
 * Throws unless the caller has full access. For commands that affect the whole map and bypass the engine. `what`
 * completes the message "the user may not …".
 */
export function checkUnconfined(map: GuardedMap, principal: KvPrincipal | undefined, what: string): void {
  const guard = guardOf(map, principal);
  if (guard !== undefined) throw guard.denial(what);
}

/**
 * Checks one request of a user, against the state in which the request runs. It sees the engine's operations, so every
 * protocol has the same rules. Its methods throw a `Refusal`.
 */
export class Guard {
  /**
   * Caches the lease checks that this request has passed. An item is the kind of access and the lease id: `write
   * 42000`.
   */
  readonly #leases = new Set<string>();
  readonly #meter: Meter;
  readonly #map: GuardedMap;
  readonly #grants: Grants;

  constructor(
    map: GuardedMap,
    readonly user: string,
    grants: Grants,
  ) {
    this.#map = map;
    this.#grants = grants;
    this.#meter = new Meter(map.settings.workLimits);
  }

  /** Both sides of a branch are checked, so that a denial reveals nothing about its conditions. */
  step(step: Step): void {
    switch (step.op) {
      case 'branch':
        for (const condition of step.conditions) this.keys('read', keysOf(condition));
        for (const inner of step.ifHeld) this.step(inner);
        for (const inner of step.otherwise) this.step(inner);
        return;
      case 'read':
        return this.keys('read', step.keys);
      case 'put':
        return this.#write(one(step.key), step.returnsPrevious === true, step.expiry);
      case 'append':
        return this.#write(withPrefix(step.prefix), false, step.expiry);
      case 'increment':
        return this.#write(one(step.key), true, step.expiry);
      case 'delete':
        return this.#write(step.keys, step.returnsPrevious === true, null);
      case 'recipe':
        return this.#write(withPrefix(step.prefix), true, step.lease ?? null);
      case 'grant':
        if (this.#grants.write.isEmpty) throw this.denial('grant a lease, since it may write no key');
        return;
      case 'renew':
        return this.#mayRenewUnowned(step.lease) ? undefined : this.lease('write', step.lease);
      case 'revoke':
        return this.lease('write', step.lease);
      case 'timeLeft':
        return typeof step.of === 'string' ? this.lease('read', step.of) : this.keys('read', step.of);
      default:
        step satisfies never;
    }
  }

  keys(need: Need, keys: Keys): void {
    if (!this.#allows(need, keys)) throw this.denial(`${need} ${keysText(keys)}`);
  }

  prefix(need: Need, prefix: string): void {
    this.keys(need, withPrefix(prefix));
  }

  /** Whether the user may read every key with this prefix. It does not throw, so a listing can skip forbidden items. */
  mayRead(prefix: string): boolean {
    return this.#allows('read', withPrefix(prefix));
  }

  /** The prefixes that the user was granted for reading. */
  readablePrefixes(): string[] {
    const starts = this.#grants.read.starts.map((bytes) => Buffer.from(bytes, 'latin1').toString());
    return starts.filter((start) => this.mayRead(start));
  }

  /** The keys that the user may write, with each bound as hexadecimal bytes. */
  writableRanges(): [start: string, end: string | null][] {
    const hexOf = (bytes: string): string => Buffer.from(bytes, 'latin1').toString('hex');
    return this.#grants.write.ranges.map(({ start, end }) => [hexOf(start), end === null ? null : hexOf(end)]);
  }

  lease(need: Need, id: string): void {
    if (this.#leases.has(`${need} ${id}`)) return;
    // Count all of the lease's keys towards the work limit before checking them. Their order differs between members,
    // so counting only up to the first forbidden key would give each member a different total.
    this.#meter.visit(this.#map.store.leases.countKeys(id));
    if (!this.#allowsLease(need, id)) throw this.denial(`use lease ${id}, which belongs to others`);
    this.#leases.add(`${need} ${id}`);
  }

  /**
   * Whether a listing of leases may show this lease to the user. False for a lease that has ended since the list was
   * begun, because its owner is no longer known.
   */
  listsLease(id: string): boolean {
    return this.#map.store.leases.get(id) !== undefined && this.#allowsLease('read', id);
  }

  /**
   * Access to a lease requires access to all its keys. A lease without keys may be used only by the user who granted
   * it.
   */
  #allowsLease(need: Need, id: string): boolean {
    const { leases } = this.#map.store;
    const keys = leases.keysOf(id);
    if (keys.length > 0) return keys.every((key) => this.#allows(need, one(key)));
    const lease = leases.get(id);
    return lease === undefined || lease.owner === this.user;
  }

  /**
   * A lease that was granted before authentication was enabled has no owner. Any user who can write may renew it while
   * it has no keys, which is harmless. Attaching a key stays forbidden, because the user could then revoke the lease
   * and lock out its holder.
   */
  #mayRenewUnowned(id: string): boolean {
    const { leases } = this.#map.store;
    if (!marksOwners(this.#map) || this.#grants.write.isEmpty) return false;
    return leases.countKeys(id) === 0 && leases.get(id)?.owner === undefined;
  }

  /** How many keys of a lease the user may read. */
  countKeys(lease: string): number {
    const keys = this.#map.store.leases.keysOf(lease);
    this.#meter.visit(keys.length);
    return keys.filter((key) => this.#allows('read', one(key))).length;
  }

  /** Builds a permission error. `what` completes the message "the user may not …". */
  denial(what: string): Refusal {
    return denied('permissionDenied', `the user '${this.user}' may not ${what}`);
  }

  #allows(need: Need, keys: Keys): boolean {
    const range = byteRangeOf(keys);
    return range === null || this.#grants[need].covers(range);
  }

  #write(keys: Keys, alsoReads: boolean, expiry: Expiry | null): void {
    this.keys('write', keys);
    if (alsoReads) this.keys('read', keys);
    if (typeof expiry !== 'string' || expiry === '') return;
    // The lease's owner may attach keys without a check. The check visits every key of the lease, so attaching many
    // keys one by one would take quadratic time.
    if (this.#map.store.leases.get(expiry)?.owner !== this.user) this.lease('write', expiry);
  }
}

function keysOf(condition: Condition): Keys {
  if (condition.on === 'recipe') return withPrefix(condition.prefix);
  return condition.on === 'value' ? one(condition.key) : condition.keys;
}
