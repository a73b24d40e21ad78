/**
 * A container's hash comes from the sum of its entries' hashes, so a command pays only for the entries that it changes. An
 * array's item counts `base ** index` times, so moving all items by the same distance takes one multiplication.
 *
 * The hash depends on the state alone. Members compare it, so it must never change.
 */
import { crc32 } from 'node:zlib';
import type { Change } from '../drafts/changes.js';
import { access, forEachEntry } from '../values/containers.js';
import { type ContainerKind, isObject, kindOf } from '../values/kinds.js';
import { Sum } from './marks.js';

/** A container's sum is kept if it takes more steps than this to compute. */
export const cheapSteps = 64;

const seeds = { object: 1, array: 2, map: 3, set: 4, string: 5, number: 6, other: 7, date: 8, bytes: 9, entry: 10 };
/** Odd, so that it has an inverse modulo 2 ** 32. */
const base = 0x2c_92_77_b5;
/** A longer text is worth a call of `crc32`. */
const shortText = 128;
/** A `Map` does not tell the neighbours of a key, so its order can only be hashed by reading all keys. */
const maxOrdered = 16;
const bits = new DataView(new ArrayBuffer(8));
/** Counts the work of hashing. Only its differences matter. */
let steps = 0;

function mix(hash: number, value: number): number {
  const once = Math.imul(hash ^ value, 0x9e_37_79_b1);
  const twice = Math.imul(once ^ (once >>> 15), 0x85_eb_ca_6b);
  return twice ^ (twice >>> 13);
}

const start = (seed: number, value: number): number => mix(mix(0, seed), value);

/** `base ** exponent` modulo 2 ** 32. A negative exponent wraps, because `base ** 2 ** 32` is 1. */
function power(exponent: number): number {
  let result = 1;
  for (let square = base, rest = exponent >>> 0; rest > 0; rest >>>= 1, square = Math.imul(square, square)) {
    if ((rest & 1) === 1) result = Math.imul(result, square);
  }
  return result;
}

function hashOfNumber(seed: number, value: number): number {
  // NaN has many bit patterns.
  if (Number.isNaN(value)) return mix(0, seed);
  bits.setFloat64(0, value);
  return mix(start(seed, bits.getInt32(0)), bits.getInt32(4));
}

function hashOfText(seed: number, text: string): number {
  steps += text.length >>> 4;
  let hash = start(seed, text.length);
  if (text.length > shortText) return mix(hash, crc32(text));
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ (hash >>> 15) ^ text.charCodeAt(at), 0x01_00_01_93);
  return hash;
}

/** Also keeps the sums of the costly containers in `value`. */
export function hashOf(value: unknown): number {
  steps++;
  if (typeof value === 'string') return hashOfText(seeds.string, value);
  if (typeof value === 'number') return hashOfNumber(seeds.number, value);
  if (!isObject(value)) return hashOfText(seeds.other, String(value));
  const kind = kindOf(value)!;
  if (kind !== 'leaf') return mix(start(seeds[kind], shapeOf(value, kind)), Sum.of(value) ?? sumOf(value, kind));
  if (!(value instanceof Uint8Array)) return hashOfNumber(seeds.date, (value as Date).getTime());
  steps += value.length >>> 6;
  return mix(start(seeds.bytes, value.length), crc32(value));
}

/** What a sum does not tell: the length of an array, and the order of a small map or set. */
function shapeOf(container: object, kind: ContainerKind): number {
  if (kind === 'array') return (container as unknown[]).length;
  if (kind === 'object' || (container as Set<unknown>).size > maxOrdered) return 0;
  let hash = 0;
  for (const key of access[kind].keys(container)) hash = mix(hash, hashOfItem(key));
  return hash;
}

const hashOfItem = (item: unknown): number => start(seeds.entry, hashOf(item));

/** What one entry adds to the sum of its container. */
export function hashOfEntry(kind: ContainerKind, key: unknown, value: unknown): number {
  if (kind === 'array') return Math.imul(hashOfItem(value), power(key as number));
  return mix(hashOfItem(key), kind === 'set' ? 0 : hashOf(value));
}

function sumOf(container: object, kind: ContainerKind): number {
  const before = steps;
  let sum = 0;
  if (kind === 'array') sum = sumOfRange(container as unknown[], 0, (container as unknown[]).length);
  else if (kind !== 'object') sum = sumOfEntries(container, kind, access[kind].keys(container));
  else for (const name of Object.keys(container)) sum = (sum + hashOfEntry(kind, name, container[name as never])) | 0;
  if (steps - before > cheapSteps) {
    Sum.set(container, sum);
    steps = before;
  }
  return sum;
}

function sumOfEntries(container: object, kind: ContainerKind, keys: Iterable<unknown>): number {
  const { has, get } = access[kind];
  let sum = 0;
  for (const key of keys) if (has(container, key)) sum = (sum + hashOfEntry(kind, key, get(container, key))) | 0;
  return sum;
}

function sumOfRange(list: readonly unknown[], from: number, to: number): number {
  if (from >= to) return 0;
  let sum = 0;
  for (let index = from, factor = power(from); index < to; index++, factor = Math.imul(factor, base)) {
    if (index in list) sum = (sum + Math.imul(hashOfItem(list[index]), factor)) | 0;
    else steps++;
  }
  return sum;
}

/** The sum of the entries that a change concerns, before or after it is written. */
function sumOfChanged(change: Change, isWritten: boolean): number {
  if (change.kind === 'leaf') return 0;
  if (change.kind !== 'array') return sumOfEntries(change.target, change.kind, change.keys);
  const list = change.target;
  const offset = isWritten ? change.offset : 0;
  const indexes = change.indexes.map((index) => index + offset);
  const ends = sumOfRange(list, 0, change.from + offset) + sumOfRange(list, change.to + offset, list.length);
  return (ends + sumOfEntries(list, 'array', indexes)) | 0;
}

/** Runs `write`, which makes these changes, and brings the kept sums up to date. */
export function updateSums(changes: readonly Change[], write: () => void): void {
  const rests = changes.map((change) => {
    const sum = Sum.of(change.target);
    return sum === undefined ? undefined : (sum - sumOfChanged(change, false)) | 0;
  });
  write();
  for (const [at, change] of changes.entries()) {
    const rest = rests[at];
    const factor = change.kind === 'array' ? power(change.offset) : 1;
    // Without a rest, hashing the old entries may have kept a sum, which is now stale.
    Sum.set(change.target, rest === undefined ? undefined : (Math.imul(rest, factor) + sumOfChanged(change, true)) | 0);
  }
}

/** Drops the kept sums in `value`, after a change whose paths are unknown. */
export function forgetSums(value: unknown): void {
  if (!isObject(value)) return;
  const kind = kindOf(value)!;
  if (kind === 'leaf') return;
  Sum.set(value, undefined);
  forEachEntry(value, kind, (key, member) => {
    forgetSums(key);
    forgetSums(member);
  });
}
