import { withoutParsing } from '@raft/base/helpers';

/** The number of recent entries whose outcomes are kept. It must be a power of two. */
const capacity = 65_536;
/** A large result is hashed only in part, so that the cost of a command stays bounded. */
const maxValues = 64;
const maxCharacters = 64;

const notApplied = 0;
const rejected = 1;

const mix = (hash: number, value: number): number => Math.imul(hash ^ (hash >>> 15) ^ value, 0x01_00_01_93);

function mixText(hash: number, text: string): number {
  let mixed = mix(hash, text.length);
  for (let at = Math.min(text.length, maxCharacters) - 1; at >= 0; at--) mixed = mix(mixed, text.charCodeAt(at));
  return mixed;
}

/**
 * Hashes a result. Members compare these hashes and replays are checked against them, so a change to the algorithm
 * needs a new RPC method in `OutcomeCheck`.
 */
class ResultHasher {
  private valuesLeft = 0;
  private readonly mixResult = (result: unknown): number => this.mixValue(0x81_1c_9d_c5, result);

  /** @param sortsProperties whether to ignore the order of properties, and those that are `undefined` */
  constructor(private readonly sortsProperties = false) {}

  hash(result: unknown): number {
    this.valuesLeft = maxValues;
    try {
      return withoutParsing(this.mixResult, result);
    } catch {
      // A getter of the result has thrown. Use a fixed hash, so that hashing never fails a command.
      return 0;
    }
  }

  private mixValue(hash: number, value: unknown): number {
    if (typeof value === 'number' && (value | 0) === value) return mix(hash, value);
    if (typeof value === 'boolean') return mixText(hash, value ? 'true' : 'false');
    if (typeof value === 'function') return hash;
    if (typeof value !== 'object' || value === null) return mixText(hash, String(value));
    if (Object.getPrototypeOf(value) === Object.prototype) {
      return this.sortsProperties ? this.mixSorted(hash, value) : this.mixProperties(mix(hash, -1), value);
    }
    if (value instanceof Date) return this.mixValue(hash, value.getTime());
    const isList = Array.isArray(value) || value instanceof Map || value instanceof Set || ArrayBuffer.isView(value);
    if (!isList && this.sortsProperties) return this.mixSorted(hash, value);
    let mixed = mix(hash, -1);
    for (const member of isList ? (value as Iterable<unknown>) : Object.values(value)) {
      if (this.valuesLeft-- <= 0) break;
      mixed = this.mixValue(mixed, member);
    }
    return mixed;
  }

  /**
   * Fast path for plain objects, which most results are. It gives the same hash as the general loop in `mixValue`, and
   * allocates nothing.
   */
  private mixProperties(hash: number, object: object): number {
    let mixed = hash;
    for (const name in object) {
      // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 removes this call inside for-in, but not Object.hasOwn.
      if (!Object.prototype.hasOwnProperty.call(object, name)) continue;
      if (this.valuesLeft-- <= 0) break;
      mixed = this.mixValue(mixed, (object as Record<string, unknown>)[name]);
    }
    return mixed;
  }

  private mixSorted(hash: number, object: object): number {
    const values = object as Record<string, unknown>;
    // A mark of its own, so that this hash never equals the unsorted one of a result whose values are swapped.
    let mixed = mix(hash, -2);
    for (const name of firstNamesOf(values)) {
      if (this.valuesLeft-- <= 0) break;
      mixed = this.mixValue(mixed, values[name]);
    }
    return mixed;
  }
}

/**
 * The lowest `maxValues` names of the properties that JSON keeps, in order. For the few names of a usual result, this
 * insertion sort is several times faster than `sort`.
 */
function firstNamesOf(object: Record<string, unknown>): string[] {
  const names: string[] = [];
  for (const name of Object.keys(object)) {
    if (names.length === maxValues && name > names[maxValues - 1]!) continue;
    const value = object[name];
    if (value === undefined || typeof value === 'function') continue;
    let at = Math.min(names.length, maxValues - 1);
    for (; at > 0 && names[at - 1]! > name; at--) names[at] = names[at - 1]!;
    names[at] = name;
  }
  return names;
}

const sortingHasher = new ResultHasher(true);

/**
 * The outcome of a command with this result, whatever the order of its properties, and without those that are `undefined`.
 * A sound snapshot may change both, so a replay that starts from it may give the same result in another form.
 */
export function sortedOutcomeOf(result: unknown): number {
  return sortingHasher.hash(result) | (1 << 31);
}

/**
 * What the state machine did with each recent entry: nothing, a rejection, or a result, which is kept as a hash.
 *
 * Invariant: outcomes are known from `first` to the applied index.
 */
export class Outcomes {
  private readonly ring = new Int32Array(capacity);
  private readonly hasher = new ResultHasher();
  private start = 1;
  private last = 0;

  constructor(readonly hashesResults = true) {}

  get first(): number {
    return Math.max(this.start, this.last - capacity + 1);
  }

  /** The outcomes up to `index` are unknown: a snapshot or an earlier process has applied those entries. */
  startAfter(index: number): void {
    this.start = index + 1;
    this.last = index;
  }

  /**
   * Marks the entry as not applied until a result or rejection is recorded for it. Call it for every entry, in log
   * order.
   */
  begin(index: number): void {
    this.last = index;
    this.ring[index % capacity] = notApplied;
  }

  /**
   * Records a command's result. Call it right after the apply: a later command may change an object that this command
   * returned.
   */
  result(index: number, value: unknown): void {
    this.ring[index % capacity] = (this.hashesResults ? this.hasher.hash(value) : 0) | (1 << 31);
  }

  rejection(index: number): void {
    this.ring[index % capacity] = rejected;
  }

  /**
   * Whether the state machine applied the entry successfully. False for entries that never reach it, rejected commands,
   * and retries that a client session answered from its cache.
   */
  tookEffect(index: number): boolean {
    return this.ring[index % capacity]! < 0;
  }

  at(index: number): number {
    return this.ring[index % capacity]!;
  }

  checksum(from: number, to: number): number {
    let sum = 0;
    for (let index = from; index <= to; index++) sum = mix(sum, this.ring[index % capacity]!);
    return sum;
  }
}
