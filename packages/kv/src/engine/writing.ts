import { sequenceDigits } from '../checks/fields.js';
import { byteKey, storedKey } from '../store/byte-keys.js';
import type { KvRecord, Pair } from '../store/record.js';
import type { Store } from '../store/store.js';
import { type Moment, newLeaseId, statusOf } from './lease-times.js';
import type { Meter } from './meter.js';
import {
  atOnce,
  type Expiry,
  type Keys,
  type Outcome,
  type Program,
  type Read,
  type Sliced,
  type Write,
} from './operations.js';
import { type Chosen, Reading } from './reading.js';
import { Refusal } from './refusal.js';
import { type ByteOrder, count, type State, scan } from './scan.js';

type Of<Op> = Extract<Write, { readonly op: Op }>;

/** The extra metered cost of deleting a key with a lease, since the lease may have to be removed too. */
const visitsPerLease = 4;

/** What a command needs besides its program and the store. */
export interface CommandContext {
  readonly moment: Moment;
  readonly meter: Meter;
  readonly rules: { byteOrder(store: Store): ByteOrder };
  /** Set if the caller is confined to some keys. `countKeys` tells how many keys of a lease it may read. */
  readonly caller: { countKeys(lease: string): number } | undefined;
  readonly leaseOwner: string | undefined;
}

/**
 * Executes one command. Each step sees the writes of the steps before it. The caller commits the writes, or rolls them
 * back.
 */
export class Writing extends Reading {
  declare protected readonly store: Store;
  readonly #program: Program;
  readonly #context: CommandContext;
  /** The number of steps that have begun. */
  #steps = 0;
  /** The outcomes of the steps that read an earlier revision. */
  #past: Map<Read, Outcome> | undefined;

  constructor(store: Store, program: Program, context: CommandContext) {
    super(store, context.meter);
    this.#program = program;
    this.#context = context;
  }

  run(): Outcome {
    const { root, checksPutsFirst } = this.#program;
    if (root.op !== 'branch') return this.#step(root);
    const chosen = atOnce(this.choose<Read | Write>(root));
    if (checksPutsFirst === true) this.#checkPuts(chosen);
    this.#readPast(chosen);
    return this.#step(chosen);
  }

  #checkPuts(step: Chosen<Read | Write>): void {
    if (step.op === 'branch') for (const inner of step.steps) this.#checkPuts(inner);
    if (step.op !== 'put') return;
    this.#kept(step);
    this.#checkLease(step.expiry);
  }

  /** Runs reads of past revisions before the first write, because the history cannot undo uncommitted changes. */
  #readPast(step: Chosen<Read | Write>): void {
    if (step.op === 'branch') for (const inner of step.steps) this.#readPast(inner);
    if (step.op !== 'read' || step.at === undefined) return;
    this.#past ??= new Map();
    this.#past.set(step, atOnce(this.read(step, this.#program)));
  }

  protected override get state(): State {
    return { view: this.store.tree.peek(), byteOrder: this.#context.rules.byteOrder(this.store) };
  }

  protected override get number(): number {
    return this.store.changeNumber + Number(this.store.hasPendingChanges);
  }

  /**
   * The lowest revision that a command may read: the start of the history that all members have. Members keep different
   * amounts of older changes, so reading those would give different results.
   */
  protected override oldest(): number {
    return this.store.history.shared.number;
  }

  #step(step: Chosen<Read | Write>): Outcome {
    if (step.op === 'branch') return this.outcome({ held: step.held, outcomes: step.steps.map(this.#step, this) });
    return this.#leaf(step, this.#steps++);
  }

  #leaf(step: Read | Write, place: number): Outcome {
    switch (step.op) {
      case 'read':
        return this.outcome(this.#past?.get(step) ?? atOnce(this.read(step, this.#program)));
      case 'put':
        return this.#put(step, place);
      case 'append':
        return this.#append(step, place);
      case 'increment':
        return this.#increment(step, place);
      case 'delete':
        return atOnce(this.#delete(step));
      case 'recipe':
        return this.outcome({ result: step.run(this.#context.moment, this.meter, place) });
      case 'grant':
        return this.#grant(step);
      case 'renew':
        return this.#renew(step);
      case 'revoke':
        return this.#revoke(step);
      case 'timeLeft': {
        const id = typeof step.of === 'string' ? step.of : atOnce(this.#firstLease(step.of));
        const status = statusOf(this.store, id, this.#context.moment);
        // A user who reaches the lease through one of its keys is told only the number of keys that it may read.
        return this.outcome({
          lease: status && {
            ...status,
            keys: (id === step.of ? undefined : this.#context.caller?.countKeys(id)) ?? status.keys,
          },
        });
      }
    }
  }

  #put(step: Of<'put'>, place: number): Outcome {
    const { key, value, expiry } = step;
    const lease = expiry === null ? undefined : this.#leaseFor(expiry, key, place);
    const kept = this.#kept(step);
    const previous = this.#write(key, value ?? kept!.text, lease ?? kept!.lease);
    return this.#replaced(previous === undefined ? [] : [[key, previous]], step);
  }

  /**
   * Returns the key's current record if the put reuses its value or lease, and throws if there is none. Undefined for
   * any other put.
   */
  #kept({ key, value, expiry }: Of<'put'>): KvRecord | undefined {
    if (value !== null && expiry !== null) return undefined;
    const record = this.store.tree.get(key);
    if (record === undefined) throw new Refusal({ kind: 'keyNotFound' });
    // Meter the kept value, because it is hashed again for the state hash.
    if (value === null) this.meter.touch(record.bytes / 2);
    return record;
  }

  #append({ prefix, value, expiry }: Of<'append'>, place: number): Outcome {
    const sequence = this.store.nextSequence(this.#context.moment.clusterTime);
    const key = prefix + String(sequence).padStart(sequenceDigits, '0');
    this.#write(key, value, this.#leaseFor(expiry, key, place));
    return this.outcome({ name: key, value: sequence });
  }

  #increment({ key, by, expiry }: Of<'increment'>, place: number): Outcome {
    const record = this.store.tree.get(key);
    this.meter.touch(record?.bytes ?? 0);
    const current = Number(record?.text ?? 0);
    if (!Number.isSafeInteger(current)) throw new Refusal({ kind: 'notAnInteger', key });
    const value = current + by;
    if (!Number.isSafeInteger(value)) throw new Refusal({ kind: 'overflow', key, by });
    this.#write(key, String(value), record?.lease ?? this.#leaseFor(expiry, key, place));
    return this.outcome({ value });
  }

  *#delete(step: Of<'delete'>): Sliced<Outcome> {
    const { meter, state } = this;
    // Counting is cheap, so an oversized range is rejected before it is scanned.
    const least = step.keys.kind === 'one' ? 0 : 2 * (yield* count(state, step.keys, meter));
    if (least > (meter.limits?.maxKeysVisited ?? Infinity)) throw meter.exceeded('maxKeysVisited');
    const pairs: Pair[] = [];
    yield* scan(state, step.keys, meter, (pair) => {
      // Meter the key's length, because the deletion is sent to watchers.
      meter.produce(pair[0].length);
      meter.visit(pair[1].lease === '' ? 1 : 1 + visitsPerLease);
      return pairs.push(pair) > 0;
    });
    for (const [key] of pairs) this.store.delete(key, this.#context.moment.index);
    return this.#replaced(pairs, step);
  }

  #replaced(pairs: readonly Pair[], step: Of<'put' | 'delete'>): Outcome {
    if (step.returnsPrevious !== true) return this.outcome({ count: pairs.length });
    this.#program.checkResult?.(pairs, step);
    for (const [, record] of pairs) this.meter.produce(record.bytes);
    return this.outcome({ pairs, count: pairs.length });
  }

  #write(key: string, value: string, lease: string): KvRecord | undefined {
    this.meter.visit();
    return this.store.put(key, value, this.#context.moment.index, lease);
  }

  #checkLease(expiry: Expiry | null): void {
    if (
      typeof expiry !== 'string' ||
      expiry === '' ||
      this.store.leases.live(expiry, this.#context.moment.clusterTime)
    ) {
      return;
    }
    throw new Refusal({ kind: 'leaseNotFound', lease: expiry });
  }

  #leaseFor(expiry: Expiry, key: string, place: number): string {
    if (expiry === '') return '';
    const { store } = this;
    const { moment, meter } = this.#context;
    if (typeof expiry !== 'string') {
      const id = newLeaseId(store, moment, place);
      store.grant({ id, ttlMs: expiry.ttlMs, kind: expiry.kind }, moment.clusterTime);
      return id;
    }
    this.#checkLease(expiry);
    // Limit the keys of a lease when they are attached, because the expiry that deletes them cannot be rejected.
    const isFull = store.leases.countKeys(expiry) >= (meter.limits?.maxKeysVisited ?? Infinity);
    if (isFull && this.store.tree.get(key)?.lease !== expiry) throw meter.exceeded('maxKeysVisited');
    return expiry;
  }

  *#firstLease(keys: Keys): Sliced<string> {
    let lease = '';
    yield* scan(this.state, keys, this.meter, ([, record]) => {
      lease = record.lease;
      return false;
    });
    return lease;
  }

  #grant({ lease, ttlMs }: Of<'grant'>): Outcome {
    const { store } = this;
    const { moment } = this.#context;
    if (store.leases.get(lease) !== undefined) throw new Refusal({ kind: 'leaseExists' });
    const id = lease || newLeaseId(store, moment);
    store.grant({ id, ttlMs, kind: 'granted', owner: this.#context.leaseOwner }, moment.clusterTime);
    return this.outcome({ name: id });
  }

  /** Renews a lease. Like a revocation, a renewal cannot be rolled back, so it must be the command's only step. */
  #renew({ lease: id }: Of<'renew'>): Outcome {
    const { leases } = this.store;
    const lease = leases.live(id, this.#context.moment.clusterTime);
    if (lease !== undefined) leases.start(lease, this.#context.moment.clusterTime);
    return this.outcome({ held: lease !== undefined, value: lease?.ttlMs ?? 0 });
  }

  #revoke({ lease, order, mustExist }: Of<'revoke'>): Outcome {
    const { store } = this;
    const { moment } = this.#context;
    if (mustExist && store.leases.get(lease) === undefined) throw new Refusal({ kind: 'leaseNotFound', lease });
    const held = store.leases.live(lease, moment.clusterTime) !== undefined;
    const keys = store.leases.keysOf(lease);
    const ordered = order === 'keys' ? keys.sort() : keys.map(byteKey).sort().map(storedKey);
    store.revoke(lease, moment.index, ordered);
    return this.outcome({ held, count: keys.length });
  }
}
