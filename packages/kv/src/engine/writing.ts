import { type Guard, guardOf } from '../access/guard.js';
import { sequenceDigits } from '../checks/fields.js';
import { namespaceLength } from '../recipes/layout.js';
import { QueueEditor } from '../recipes/queue/editor.js';
import { settleQueues } from '../recipes/queue/maintenance.js';
import { runQueueStep } from '../recipes/queue/steps.js';
import { byteKey, storedKey } from '../store/byte-keys.js';
import { type Moment, newLeaseId, statusOf } from '../store/lease-times.js';
import { leaseOf } from '../store/leases.js';
import type { KvRecord, Pair } from '../store/record.js';
import type { Store } from '../store/store.js';
import type { TreeView } from '../tree/view.js';
import { Meter } from './meter.js';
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
import { count, scan } from './scan.js';

type Of<Op> = Extract<Write, { readonly op: Op }>;

/** The share of the quota that recipes and leases may take above it: see `KeySizes`. */
const reserve = { share: 1 / 16, leastBytes: 1024 * 1024 };

/** What deleting a key costs more if it has a lease, which may end with it. */
const visitsPerLease = 4;

export function commandMeter(store: Store): Meter {
  return new Meter(store.level >= 3 ? store.workLimits : null);
}

/** Runs a program atomically, as one revision. If it throws, nothing has changed. */
export function runCommand(store: Store, program: Program, moment: Moment, meter = commandMeter(store)): Outcome {
  const guard = guardOf(store, moment.principal);
  guard?.step(program.root);
  const { bytes, sequence } = store;
  const { data } = store.sizes;
  try {
    const writing = new Writing(store, meter, moment, program, guard);
    const outcome = writing.run();
    if (store.bytes > store.quotaBytes) checkQuota(store, bytes + writing.exemptBytes, data + writing.exemptData);
    settleQueues(store, moment, sequence);
    store.commit();
    return outcome;
  } catch (error) {
    store.rollBack();
    store.sequence = sequence;
    if (error instanceof Refusal && error.reason.kind === 'quotaExceeded')
      store.lastRefusal = { dataBytes: data, quotaBytes: store.quotaBytes };
    throw error;
  } finally {
    store.queues.flush();
  }
}

/**
 * A shortcut for the most frequent command: a put without a lease or a user, which has room and is not for a recipe. Returns whether
 * the key existed, or undefined if nothing was done and `runCommand` must decide.
 */
export function putAtOnce(store: Store, key: string, value: string, index: number): boolean | undefined {
  if (namespaceLength(key) >= 0) return undefined;
  const previous = store.put(key, value, index);
  if (store.bytes > store.quotaBytes) return void store.rollBack();
  store.commit();
  return previous !== undefined;
}

function checkQuota({ bytes, sizes, quotaBytes }: Store, bytesBefore: number, dataBefore: number): void {
  if (bytes <= bytesBefore) return;
  const hasReserve = bytes - sizes.data <= Math.max(reserve.leastBytes, quotaBytes * reserve.share);
  if (sizes.data > dataBefore || !hasReserve)
    throw new Refusal({ kind: 'quotaExceeded', bytes: bytesBefore, quotaBytes });
}

/** One command. Each step sees the writes of those before it. */
class Writing extends Reading {
  /** The number of steps that have begun. */
  #steps = 0;
  /** The growth that the quota does not refuse, because a full map must still work off its jobs. It is bounded for each job. */
  exemptBytes = 0;
  exemptData = 0;

  constructor(
    protected override readonly store: Store,
    meter: Meter,
    private readonly moment: Moment,
    private readonly program: Program,
    private readonly guard: Guard | undefined,
  ) {
    super(store, meter);
  }

  run(): Outcome {
    const { root, checksPutsFirst } = this.program;
    // Most commands are one put, for which generators would cost more than the work.
    if (root.op === 'put') return this.#put(root, 0);
    const chosen = atOnce(this.choose(root));
    const leaves = leavesOf(chosen);
    for (const leaf of checksPutsFirst === true ? leaves : []) {
      if (leaf.op !== 'put') continue;
      this.#kept(leaf);
      this.#checkLease(leaf.expiry);
    }
    // The history has no pending changes, so the past must be read before the first write.
    const past = leaves.map((leaf) =>
      leaf.op === 'read' && leaf.at ? atOnce(this.read(leaf, this.program)) : undefined,
    );
    return atOnce(this.perform(chosen, (leaf) => this.#step(leaf, past[this.#steps], this.#steps++)));
  }

  protected override get view(): TreeView<KvRecord> {
    return this.store.tree.peek();
  }

  protected override get number(): number {
    return this.store.changeNumber + Number(this.store.hasPendingChanges);
  }

  /** Members differ in the older part of their histories. */
  protected override oldest(): number {
    return this.store.history.shared.number;
  }

  *#step(step: Read | Write, past: Outcome | undefined, place: number): Sliced<Outcome> {
    switch (step.op) {
      case 'read':
        return past === undefined ? yield* this.read(step, this.program) : this.outcome(past);
      case 'put':
        return this.#put(step, place);
      case 'append':
        return this.#append(step, place);
      case 'increment':
        return this.#increment(step, place);
      case 'delete':
        return yield* this.#delete(step);
      case 'queue':
        return this.#queue(step, place);
      case 'grant':
        return this.#grant(step);
      case 'renew':
        return this.#renew(step);
      case 'revoke':
        return this.#revoke(step);
      case 'timeLeft': {
        const id = typeof step.of === 'string' ? step.of : yield* this.#firstLease(step.of);
        const status = statusOf(this.store, id, this.moment);
        // The lease of a key that the user may read can have other keys too.
        return this.outcome({
          lease: status && { ...status, keys: (id === step.of ? undefined : this.guard?.countKeys(id)) ?? status.keys },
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

  /** The record whose value or lease a put keeps; undefined if it keeps neither. */
  #kept({ key, value, expiry }: Of<'put'>): KvRecord | undefined {
    if (value !== null && expiry !== null) return undefined;
    const record = this.view.get(key);
    if (record === undefined) throw new Refusal({ kind: 'keyNotFound' });
    // Its checksum is computed again.
    if (value === null) this.meter.touch(record.bytes / 2);
    return record;
  }

  #append({ prefix, value, expiry }: Of<'append'>, place: number): Outcome {
    const sequence = this.store.nextSequence(this.moment.clusterTime);
    const key = prefix + String(sequence).padStart(sequenceDigits, '0');
    this.#write(key, value, this.#leaseFor(expiry, key, place));
    return this.outcome({ name: key, value: sequence });
  }

  #queue({ prefix, step, value }: Of<'queue'>, place: number): Outcome {
    const { store } = this;
    const [bytes, data] = [store.bytes, store.sizes.data];
    const editor = new QueueEditor(store, store.queues.open(prefix), this.moment, this.meter);
    const result = runQueueStep(editor, step, value, place);
    if (step.action !== 'push') {
      this.exemptBytes += Math.max(0, store.bytes - bytes);
      this.exemptData += Math.max(0, store.sizes.data - data);
    }
    return this.outcome({ result });
  }

  #increment({ key, by, expiry }: Of<'increment'>, place: number): Outcome {
    const record = this.view.get(key);
    this.meter.touch(record?.bytes ?? 0);
    const current = Number(record?.text ?? 0);
    if (!Number.isSafeInteger(current)) throw new Refusal({ kind: 'notAnInteger', key });
    const value = current + by;
    if (!Number.isSafeInteger(value)) throw new Refusal({ kind: 'overflow', key, by });
    this.#write(key, String(value), record?.lease ?? this.#leaseFor(expiry, key, place));
    return this.outcome({ value });
  }

  *#delete(step: Of<'delete'>): Sliced<Outcome> {
    const { meter, view } = this;
    // Counting takes no time, so a range that is too large is refused before any work is done.
    const least = step.keys.kind === 'one' ? 0 : 2 * (yield* count({ view }, step.keys, meter));
    if (least > (meter.limits?.maxKeysVisited ?? Infinity)) throw meter.exceeded('maxKeysVisited');
    const pairs: Pair[] = [];
    yield* scan({ view }, step.keys, meter, (pair) => {
      // Every watcher is sent the key.
      meter.produce(pair[0].length);
      meter.visit(pair[1].lease === '' ? 1 : 1 + visitsPerLease);
      return pairs.push(pair) > 0;
    });
    for (const [key] of pairs) this.store.delete(key, this.moment.index);
    return this.#replaced(pairs, step);
  }

  #replaced(pairs: readonly Pair[], step: Of<'put' | 'delete'>): Outcome {
    if (step.returnsPrevious !== true) return this.outcome({ count: pairs.length });
    this.program.checkResult?.(pairs, step);
    for (const [, record] of pairs) this.meter.produce(record.bytes);
    return this.outcome({ pairs, count: pairs.length });
  }

  #write(key: string, value: string, lease: string): KvRecord | undefined {
    this.meter.visit();
    return this.store.put(key, value, this.moment.index, lease);
  }

  #checkLease(expiry: Expiry | null): void {
    if (typeof expiry !== 'string' || expiry === '' || this.store.leases.live(expiry, this.moment.clusterTime)) return;
    throw new Refusal({ kind: 'leaseNotFound', lease: expiry });
  }

  #leaseFor(expiry: Expiry, key: string, place: number): string {
    const { store, moment, meter } = this;
    if (expiry === '') return '';
    if (typeof expiry !== 'string') {
      const id = newLeaseId(store, moment, place);
      store.grant(leaseOf(id, expiry.ttlMs, moment.clusterTime, true));
      return id;
    }
    this.#checkLease(expiry);
    // The end of a lease cannot be refused, so its work is limited here.
    const isFull = store.leases.countKeys(expiry) >= (meter.limits?.maxKeysVisited ?? Infinity);
    if (isFull && this.view.get(key)?.lease !== expiry) throw meter.exceeded('maxKeysVisited');
    return expiry;
  }

  *#firstLease(keys: Keys): Sliced<string> {
    let lease = '';
    yield* scan({ view: this.view }, keys, this.meter, ([, record]) => {
      lease = record.lease;
      return false;
    });
    return lease;
  }

  #grant({ lease, ttlMs }: Of<'grant'>): Outcome {
    const { store, moment } = this;
    if (store.leases.get(lease) !== undefined) throw new Refusal({ kind: 'leaseExists' });
    const id = lease || newLeaseId(store, moment);
    store.grant(leaseOf(id, ttlMs, moment.clusterTime, false, this.guard?.user));
    return this.outcome({ name: id });
  }

  /** Like `#revoke`, it cannot be rolled back, so it must be the only step. */
  #renew({ lease: id }: Of<'renew'>): Outcome {
    const { leases } = this.store;
    const lease = leases.live(id, this.moment.clusterTime);
    if (lease !== undefined)
      leases.set(leaseOf(id, lease.ttlMs, this.moment.clusterTime, lease.isImplicit, lease.owner));
    return this.outcome({ held: lease !== undefined, value: lease?.ttlMs ?? 0 });
  }

  #revoke({ lease, order, mustExist }: Of<'revoke'>): Outcome {
    const { store, moment } = this;
    if (mustExist && store.leases.get(lease) === undefined) throw new Refusal({ kind: 'leaseNotFound', lease });
    const held = store.leases.live(lease, moment.clusterTime) !== undefined;
    const keys = store.leases.keysOf(lease);
    const ordered = order === 'keys' ? keys.sort() : keys.map(byteKey).sort().map(storedKey);
    store.revoke(lease, moment.index, ordered);
    return this.outcome({ held, count: keys.length });
  }
}

function leavesOf(chosen: Chosen<Read | Write>): (Read | Write)[] {
  return chosen.op === 'branch' ? chosen.steps.flatMap(leavesOf) : [chosen];
}
