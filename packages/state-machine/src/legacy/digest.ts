import { crc32 } from 'node:zlib';
import { isObject } from '../values/kinds.js';

/** Calls `emit` with a text that is equal for equal values, and depends on no library. */
function walk(value: unknown, emit: (text: string) => void): void {
  if (typeof value === 'string') emit(`"${value.length}:${value}`);
  else if (!isObject(value)) emit(`${typeof value}${value},`);
  else if (value instanceof Date) emit(`date${value.getTime()},`);
  else if (value instanceof Uint8Array) emit(`bytes${value.length}:${crc32(value)},`);
  else walkMembers(value, emit);
}

function walkMembers(value: object, emit: (text: string) => void): void {
  const isMap = value instanceof Map;
  const isSet = value instanceof Set;
  const isArray = Array.isArray(value);
  emit(isMap ? 'map[' : isSet ? 'set[' : isArray ? '[' : '{');
  const entries = isMap || isSet || isArray ? (value as Map<unknown, unknown>).entries() : Object.entries(value);
  for (const [key, member] of entries) {
    if (!isSet) walk(key, emit);
    walk(member, emit);
  }
  emit(']');
}

/**
 * Members compare this hash, so it must not change between releases. It does not tell `-0` from `0`, a hole from
 * `undefined`, a `Buffer` from a `Uint8Array`, or one lone surrogate from another.
 */
export function digestOf(value: unknown): number {
  let checksum = 0;
  let pending = '';
  const emit = (text: string): void => {
    pending += text;
    if (pending.length < 16_384) return;
    checksum = crc32(pending, checksum);
    pending = '';
  };
  walk(value, emit);
  return crc32(pending, checksum);
}
