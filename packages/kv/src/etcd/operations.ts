import { compare } from '../commands/conditions.js';
import type { Moment } from '../commands/leases.js';
import type { Store } from '../store/store.js';
import { bytesOfText, storedKey } from './bytes.js';
import { Failure } from './failure.js';
import { ByteReader, pairOf } from './keys.js';
import { type Page, readRange } from './range.js';
import type { EtcdCompare, EtcdDelete, EtcdOperation, EtcdOutcome, EtcdPut, EtcdRange, EtcdTxn } from './types.js';

/** Every member computes a command's result, so its size is bounded. A pair counts with its numbers. */
const maxResultLength = 8 * 1024 * 1024;
const pairOverhead = 100;

/** An operation, with the branches that its comparisons chose. */
type Step = Exclude<EtcdOperation, EtcdTxn> | { readonly op: 'txn'; readonly succeeded: boolean; steps: Step[] };

/** Runs a range, or a transaction that only reads. */
export function readOperation(store: Store, operation: EtcdRange | EtcdTxn): EtcdOutcome {
  return new Run(store, { index: 0, clusterTime: 0 }, Number.POSITIVE_INFINITY).of(operation);
}

/** Runs an operation atomically, as one revision. */
export function applyOperation(store: Store, operation: EtcdOperation, moment: Moment): EtcdOutcome {
  try {
    const outcome = new Run(store, moment, maxResultLength).of(operation);
    store.commit();
    return outcome;
  } catch (error) {
    store.rollBack();
    throw error;
  }
}

/** As in etcd, the comparisons of nested transactions too see the state before the first write. */
function stepOf(store: Store, operation: EtcdOperation): Step {
  if (operation.op !== 'txn') return operation;
  const succeeded = operation.compare.every((comparison) => holds(store, comparison));
  const branch = succeeded ? operation.success : operation.failure;
  return { op: 'txn', succeeded, steps: branch.map((inner) => stepOf(store, inner)) };
}

function leavesOf(step: Step): Exclude<EtcdOperation, EtcdTxn>[] {
  return step.op === 'txn' ? step.steps.flatMap(leavesOf) : [step];
}

/** For every key of the range. Without keys, no comparison of values holds, and all numbers are 0. */
function holds(store: Store, comparison: EtcdCompare): boolean {
  const { field, is, operand } = comparison;
  const value = field === 'text' ? bytesOfText(operand) : undefined;
  let isEmpty = true;
  for (const pair of new ByteReader(store, comparison).pairs()) {
    isEmpty = false;
    const isMet = value
      ? compare<number>(bytesOfText(pair.text).compare(value), is, 0)
      : compare(BigInt(pair[field]), is, BigInt(operand));
    if (!isMet) return false;
  }
  return !isEmpty || (value === undefined && compare(0n, is, BigInt(operand)));
}

class Run {
  readonly #pastPages = new Map<EtcdRange, Page>();

  constructor(
    private readonly store: Store,
    private readonly moment: Moment,
    private lengthLeft: number,
  ) {}

  /** The order of the checks decides which of several errors is reported, and is etcd's. */
  of(operation: EtcdOperation): EtcdOutcome {
    const step = stepOf(this.store, operation);
    const leaves = leavesOf(step);
    if (step.op === 'put') this.#checkLease(step);
    for (const leaf of step.op === 'txn' ? leaves : []) {
      if (leaf.op !== 'put') continue;
      this.#completed(leaf);
      this.#checkLease(leaf);
    }
    for (const leaf of leaves) {
      if (leaf.op === 'range' && leaf.revision > 0) this.#pastPages.set(leaf, this.#read(leaf));
    }
    return this.#run(step);
  }

  #run(step: Step): EtcdOutcome {
    if (step.op === 'txn') {
      const outcomes = step.steps.map((inner) => this.#run(inner));
      return { op: 'txn', succeeded: step.succeeded, outcomes, revision: this.#revision };
    }
    const { pairs, count, more } =
      step.op === 'range'
        ? (this.#pastPages.get(step) ?? this.#read(step))
        : this.#counted(step.op === 'put' ? this.#put(step) : this.#delete(step));
    return { op: step.op, pairs, count, more, revision: this.#revision };
  }

  get #revision(): number {
    return this.store.changeNumber + Number(this.store.hasPendingChanges);
  }

  #read(range: EtcdRange): Page {
    return this.#counted(readRange(this.store, range));
  }

  #put(put: EtcdPut): Page {
    const { text, lease } = this.#completed(put);
    const record = this.store.put(storedKey(put.key), text, this.moment.index, lease);
    return { pairs: put.previous && record !== undefined ? [pairOf(put.key, record)] : [], count: 1, more: false };
  }

  #delete(range: EtcdDelete): Page {
    const pairs = [...new ByteReader(this.store, range).pairs()];
    for (const { key } of pairs) this.store.delete(storedKey(key), this.moment.index);
    return { pairs: range.previous ? pairs : [], count: pairs.length, more: false };
  }

  /** Fills in what a put keeps. */
  #completed({ key, text, lease }: EtcdPut): { readonly text: string; readonly lease: string } {
    if (text !== null && lease !== null) return { text, lease };
    const record = this.store.tree.get(storedKey(key));
    if (record === undefined) throw new Failure('keyNotFound');
    return { text: text ?? record.text, lease: lease ?? record.lease };
  }

  #checkLease({ lease }: EtcdPut): void {
    if (lease && !this.store.leases.live(lease, this.moment.clusterTime)) throw new Failure('leaseNotFound');
  }

  #counted(page: Page): Page {
    for (const { key, text } of page.pairs) this.lengthLeft -= key.length + text.length + pairOverhead;
    if (this.lengthLeft < 0) throw new Failure('resultTooLarge');
    return page;
  }
}
