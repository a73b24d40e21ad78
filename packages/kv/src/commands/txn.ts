import { sequenceDigits } from '../checks/commands.js';
import type { TxnCommand, TxnOutcome, WireOperation } from '../protocol.js';
import { answer, type ReadMeter } from '../queries.js';
import { rangeOf } from '../store/key-range.js';
import { leaseOf } from '../store/leases.js';
import { RangeReader } from '../store/reader.js';
import type { Store } from '../store/store.js';
import type { KvExpiry } from '../txn-types.js';
import { textOf } from '../values.js';
import { holds } from './conditions.js';
import { type Moment, newLeaseId, statusOf } from './leases.js';
import { invalid, leaseExpired } from './rejections.js';

/** Every member computes a transaction's results, so their size is bounded. */
const maxReadLength = 8 * 1024 * 1024;
const maxReadEntries = 20_000;

export function applyTxn(store: Store, command: TxnCommand, moment: Moment): TxnOutcome {
  const ok = (command.if ?? []).every((condition) => holds(store, condition));
  const steps = new Steps(store, moment);
  try {
    const results = ((ok ? command.then : command.else) ?? []).map((operation, step) => steps.run(operation, step));
    store.commit();
    store.sequence = steps.sequence;
    return { ok, results };
  } catch (error) {
    store.rollBack();
    throw error;
  }
}

class Steps {
  readonly #meter: ReadMeter = { length: 0 };
  #entries = 0;
  sequence: number;

  constructor(
    private readonly store: Store,
    private readonly moment: Moment,
  ) {
    this.sequence = store.sequence;
  }

  run(operation: WireOperation, step: number): unknown {
    const { store } = this;
    const version = this.moment.index;
    switch (operation.type) {
      case 'set': {
        const previous = store.put(operation.key, textOf(operation), version, this.#leaseFor(operation, step));
        return { version, existed: previous !== undefined };
      }
      case 'append': {
        // Unlike log indexes, cluster time does not go back when a backup is restored.
        this.sequence = Math.max(this.sequence + 1, Math.floor(this.moment.clusterTime * 1_000));
        const key = operation.prefix + String(this.sequence).padStart(sequenceDigits, '0');
        store.put(key, textOf(operation), version, this.#leaseFor(operation, step));
        return { key, version, sequence: this.sequence };
      }
      case 'increment':
        return { value: this.#increment(operation, step), version };
      case 'delete':
        return { existed: store.delete(operation.key, version) !== undefined };
      case 'deleteRange': {
        const keys = Array.from(new RangeReader(store, rangeOf(operation)).pairs(), ([key]) => key);
        for (const key of keys) store.delete(key, version);
        return { deleted: keys.length };
      }
      case 'timeToLive':
        return statusOf(
          store,
          'lease' in operation ? operation.lease : this.#firstLease(operation.prefix),
          this.moment,
        );
      default:
        return this.#read(operation);
    }
  }

  #firstLease(prefix: string): string {
    return new RangeReader(this.store, rangeOf({ prefix })).pairs().next().value?.[1].lease ?? '';
  }

  #read(query: Extract<WireOperation, { type: 'get' | 'range' | 'count' }>): unknown {
    const result = answer(this.store, query, this.#meter);
    if (query.type === 'range') this.#entries += (result as { readonly entries: readonly unknown[] }).entries.length;
    if (this.#meter.length <= maxReadLength && this.#entries <= maxReadEntries) return result;
    throw invalid(`a transaction may read at most 8 MiB and ${maxReadEntries} entries: read the rest at its revision`);
  }

  #increment(operation: Extract<WireOperation, { type: 'increment' }>, step: number): number {
    const { key, by = 1 } = operation;
    const record = this.store.tree.get(key);
    const current = Number(record?.text ?? 0);
    if (!Number.isSafeInteger(current))
      throw invalid(`the value of '${key}' is not an integer, and cannot be incremented`);
    const value = current + by;
    if (!Number.isSafeInteger(value)) throw invalid(`adding ${by} to '${key}' would leave the safe integers`);
    this.store.put(key, String(value), this.moment.index, record?.lease ?? this.#leaseFor(operation, step));
    return value;
  }

  #leaseFor({ lease, ttlMs }: KvExpiry, step: number): string {
    const { store, moment } = this;
    if (lease !== undefined && store.leases.live(lease, moment.clusterTime) === undefined) throw leaseExpired(lease);
    if (ttlMs === undefined) return lease ?? '';
    const id = newLeaseId(store, moment, step);
    store.grant(leaseOf(id, ttlMs, moment.clusterTime, true));
    return id;
  }
}
