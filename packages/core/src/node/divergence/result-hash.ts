import { isBoxedPrimitive, isMap, isSet } from 'node:util/types';
import { crc32 } from 'node:zlib';
import { succeededOutcome } from '../../disk/outcome-list.js';

/** About this many values of a result are hashed. The members of a collection share its part equally, which also ends a cycle. */
const maxValues = 65_536;
/** A longer text is hashed faster in native code. */
const maxShortText = 32;

const seeds = { text: 1, number: 2, bytes: 3, list: 4, collection: 5, object: 6, other: 7 };

export function mix(hash: number, value: number): number {
  const mixed = Math.imul(Math.imul(hash, 0x01_00_01_93) ^ value, 0x85_eb_ca_6b);
  return mixed ^ (mixed >>> 15);
}

function hashText(seed: number, text: string): number {
  if (text.length > maxShortText) return mix(seed, crc32(text));
  let hash = mix(seed, text.length);
  for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at));
  return hash;
}

const isAbsent = (value: unknown): boolean =>
  value === undefined || typeof value === 'function' || typeof value === 'symbol';

function hashValue(value: unknown, room: number): number {
  if (typeof value === 'string' || typeof value === 'bigint') return hashText(seeds.text, String(value));
  if (typeof value === 'boolean') return mix(seeds.other, Number(value));
  if (Number.isFinite(value)) {
    const number = value as number;
    return (number | 0) === number ? mix(seeds.number, number) : hashText(seeds.number, String(number));
  }
  if (typeof value !== 'object' || value === null || room < 1) return seeds.other;
  if (ArrayBuffer.isView(value)) return mix(seeds.bytes, crc32(value as Uint8Array));
  if ('toJSON' in value && typeof value.toJSON === 'function') {
    const json: unknown = value.toJSON();
    // The order of a library's set can depend on its history, which a snapshot does not keep.
    const isCollection = Array.isArray(json) && !Array.isArray(value) && Symbol.iterator in value;
    if (json !== value) return isCollection ? hashCollection(json, json.length, room) : hashValue(json, room - 1);
  }
  if (Array.isArray(value)) return hashList(value, room);
  if (Object.getPrototypeOf(value) === Object.prototype) return hashObject(value, room);
  if (isMap(value) || isSet(value)) return hashCollection(value, value.size, room);
  return isBoxedPrimitive(value) ? hashValue(value.valueOf(), room) : hashObject(value, room);
}

function hashList(list: readonly unknown[], room: number): number {
  const count = Math.min(list.length, Math.floor(room));
  let hash = mix(seeds.list, list.length);
  for (let i = 0; i < count; i++) hash = mix(hash, hashValue(list[i], (room - 1) / count));
  return hash;
}

function hashCollection(members: Iterable<unknown>, size: number, room: number): number {
  let sum = 0;
  if (size <= room) for (const member of members) sum = (sum + hashValue(member, (room - 1) / size)) | 0;
  return mix(mix(seeds.collection, size), sum);
}

function hashObject(object: object, room: number): number {
  const values = object as Record<string, unknown>;
  const names = Object.keys(values).filter((name) => !isAbsent(values[name]));
  const share = (room - 1) / names.length;
  let sum = 0;
  if (names.length <= room) for (const name of names) sum = (sum + hashText(hashValue(values[name], share), name)) | 0;
  return mix(mix(seeds.object, names.length), sum);
}

/**
 * The outcome of a command with this result. It covers what a caller sees in JSON, and the members of a `Map` or `Set`, in any
 * order but an array's. A sound snapshot may change all the rest, such as the private fields of a date.
 *
 * Records store the outcome, and members compare it, so another algorithm needs another field and another method.
 */
export function outcomeOf(result: unknown): number {
  try {
    return hashValue(result, maxValues) | (1 << 31);
  } catch {
    // A getter has thrown, or the nesting is too deep. Neither may fail the command.
    return succeededOutcome;
  }
}
