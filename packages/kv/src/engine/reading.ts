import { contains, type KeyRange } from '../store/key-range.js';
import { droppedRecord, type KvRecord, type Pair } from '../store/record.js';
import type { ReadableStore } from '../store/store.js';
import { byteStringOf } from '../store/value.js';
import { Tree } from '../tree/tree.js';
import type { TreeView } from '../tree/view.js';
import { IndexedByteOrder } from './byte-order.js';
import { holds } from './conditions.js';
import type { Meter } from './meter.js';
import type { Branch, Outcome, Program, Read, Sliced, Step, Write } from './operations.js';
import { Refusal } from './refusal.js';
import { count, type State, scan, treeRangeOf } from './scan.js';
import { compareText, sorted } from './sort.js';

/** A step, with the side of each branch that its conditions have chosen. */
export type Chosen<Leaf> = Leaf | { readonly op: 'branch'; readonly held: boolean; readonly steps: Chosen<Leaf>[] };

const none: readonly never[] = Object.freeze([]);
/** The metered cost of skipping one change in the history, relative to visiting a key. */
const visitsPerChange = 1 / 16;

/** The read-only half of the engine. An instance runs one query, against the state at the time of its construction. */
export class Reading {
  readonly #view: TreeView<KvRecord>;
  readonly #byBytes: TreeView<KvRecord>;
  readonly #historyEnd: number;
  readonly #number: number;

  /** Call `store.freezeViews()` before the query first pauses, or later writes would change what it sees. */
  constructor(
    protected readonly store: ReadableStore,
    readonly meter: Meter,
  ) {
    this.#view = store.tree.peek();
    this.#byBytes = store.byBytes.peek();
    this.#historyEnd = store.history.end;
    this.#number = store.changeNumber;
  }

  *query(program: Program<Read>): Sliced<Outcome> {
    const { root } = program;
    if (isPlainGet(root)) return this.#get(root, program);
    const chosen = yield* this.choose(root);
    return yield* this.#perform(chosen, program);
  }

  protected get state(): State {
    return { view: this.#view, byteOrder: new IndexedByteOrder(this.#byBytes) };
  }

  protected get number(): number {
    return this.#number;
  }

  /** The lowest revision that may be read. */
  protected oldest({ scale }: NonNullable<Read['at']>): number {
    return this.store.history.reach[scale === 'version' ? 'read' : 'number'];
  }

  protected outcome(fields: Partial<Outcome>): Outcome {
    const {
      pairs = none,
      count = 0,
      more = false,
      held = false,
      outcomes = none,
      name = '',
      value = 0,
      lease = null,
      result = null,
    } = fields;
    return { pairs, count, more, number: this.number, held, outcomes, name, value, lease, result };
  }

  protected *choose<Leaf extends Read | Write>(step: Step<Leaf>): Sliced<Chosen<Leaf>> {
    if (!isBranch(step)) return step;
    let held = true;
    for (const condition of step.conditions) {
      held = yield* holds(this.state, condition, this.meter);
      if (!held) break;
      if (this.meter.pauses()) yield;
    }
    const steps: Chosen<Leaf>[] = [];
    for (const inner of held ? step.ifHeld : step.otherwise) {
      steps.push(isBranch(inner) ? yield* this.choose(inner) : inner);
    }
    return { op: 'branch', held, steps };
  }

  *#perform(chosen: Chosen<Read>, program: Program<Read>): Sliced<Outcome> {
    if (chosen.op === 'read') return yield* this.read(chosen, program);
    const outcomes: Outcome[] = [];
    for (const step of chosen.steps) {
      outcomes.push(yield* this.#perform(step, program));
      if (this.meter.pauses()) yield;
    }
    return this.outcome({ held: chosen.held, outcomes });
  }

  /** A fast path of `read` for the current value of one key, which avoids the cost of generators. */
  #get(step: PlainGet, { checkResult }: Pick<Program, 'checkResult'>): Outcome {
    const { key } = step.keys;
    const record = this.#view.get(key);
    const pairs: readonly Pair[] = record === undefined ? none : [[key, record]];
    this.meter.visit(step.counts === true ? 2 : 1);
    this.meter.produce(record?.bytes ?? 0);
    checkResult?.(pairs, step);
    return this.outcome({ pairs, count: step.counts === true ? pairs.length : 0 });
  }

  protected *read(step: Read, { checkResult }: Pick<Program, 'checkResult'>): Sliced<Outcome> {
    const { keys, at, limit, omitsValues = false } = step;
    const { history } = this.store;
    const position = at === undefined ? this.#historyEnd : this.#positionOf(at);
    const { view, byteOrder } = this.state;
    const range = keys.kind === 'byteRange' ? byteOrder.treeRange(keys.range) : treeRangeOf(keys);
    const earlier = position < this.#historyEnd ? yield* this.#earlier(range, position, at!) : undefined;
    const state = { view, earlier, byteOrder };
    const { pairs, more } = limit === 0 ? { pairs: none, more: false } : yield* this.#page(state, step);
    for (const [key, record] of pairs) {
      this.meter.produce(omitsValues ? key.length : record.bytes);
      if (this.meter.pauses(0.05)) yield;
    }
    checkResult?.(pairs, step);
    if (keys.kind !== 'one' && (more || at !== undefined)) history.pagedReads.note(range, position, more);
    return this.outcome({ pairs, more, count: step.counts === true ? yield* count(state, keys, this.meter) : 0 });
  }

  #positionOf(at: NonNullable<Read['at']>): number {
    if (at.scale === 'number' && at.revision > this.#number) throw new Refusal({ kind: 'futureRevision' });
    if (at.revision < this.oldest(at)) throw this.#compacted(at);
    return Math.min(this.#historyEnd, this.store.history.find(at.scale, at.revision + 1));
  }

  #compacted({ scale, revision }: NonNullable<Read['at']>): Refusal {
    const oldest = this.store.history.complete[scale === 'version' ? 'read' : 'number'];
    return new Refusal({ kind: 'compacted', revision, oldest });
  }

  /**
   * Returns the records that changed keys in `range` had at a past `position` of the history, with null for a key that
   * did not exist. Each is the `previous` record of the key's first change since that position.
   */
  *#earlier(range: KeyRange, position: number, at: NonNullable<Read['at']>): Sliced<State['earlier']> {
    const { history } = this.store;
    const earlier = new Tree<KvRecord | null>();
    for (let next = position; next < this.#historyEnd; next++) {
      const { key, previous } = history.at(next);
      const isInRange = contains(range, key);
      if (isInRange && earlier.get(key) === undefined) earlier.set(key, previous ?? null);
      this.meter.visit(isInRange ? 1 : visitsPerChange);
      if (!this.meter.pauses()) continue;
      yield;
      if (next + 1 < history.first) throw this.#compacted(at);
    }
    return earlier.peek();
  }

  *#page(state: State, step: Read): Sliced<{ readonly pairs: readonly Pair[]; readonly more: boolean }> {
    const { meter } = this;
    const { limit, maxLength = Number.POSITIVE_INFINITY, within = none, sort } = step;
    const among = sort?.among ?? limit;
    let pairs: Pair[] = [];
    let valueLength = 0;
    let keyLength = 0;
    let more = false;
    const collect = (pair: Pair): boolean => {
      const [key, record] = pair;
      const isFull = pairs.length === among || valueLength > maxLength || keyLength > maxLength;
      if (record === droppedRecord && (!isFull || within.length > 0)) throw this.#compacted(step.at!);
      if (!within.every(([field, min, max]) => record[field] >= min && record[field] <= max)) return true;
      more = isFull;
      if (isFull) return false;
      pairs.push(pair);
      valueLength += meter.lengthOf(record);
      if (meter.limits !== null) keyLength += key.length;
      return true;
    };
    yield* scan(state, step.keys, meter, collect, step.reverse);
    if (sort === undefined) return { pairs, more };
    pairs = yield* sortedPairs(pairs, sort, meter);
    return pairs.length > limit ? { pairs: pairs.slice(0, limit), more: true } : { pairs, more };
  }
}

type PlainGet = Read & { readonly keys: { readonly kind: 'one'; readonly key: string } };

function isPlainGet(step: Step<Read>): step is PlainGet {
  if (step.op !== 'read' || step.keys.kind !== 'one' || step.at !== undefined) return false;
  return step.limit > 0 && step.omitsValues !== true && (step.within?.length ?? 0) === 0;
}

function isBranch<Leaf extends Read | Write>(step: Step<Leaf>): step is Branch<Leaf> {
  return step.op === 'branch';
}

function* sortedPairs(pairs: Pair[], { by, descending }: NonNullable<Read['sort']>, meter: Meter): Sliced<Pair[]> {
  const sign = descending ? -1 : 1;
  if (by === 'key') return descending ? pairs.reverse() : pairs;
  if (by !== 'bytes') return yield* sorted(pairs, (a, b) => sign * (a[1][by] - b[1][by]), meter);
  const values: (readonly [bytes: string, pair: Pair])[] = [];
  for (const pair of pairs) {
    meter.touch(pair[1].bytes);
    values.push([byteStringOf(pair[1].text), pair]);
    if (meter.pauses(0.1)) yield;
  }
  const compare = (a: (typeof values)[number], b: typeof a): number => sign * compareText(a[0], b[0]);
  return (yield* sorted(values, compare, meter, ([bytes]) => bytes.length)).map(([, pair]) => pair);
}
