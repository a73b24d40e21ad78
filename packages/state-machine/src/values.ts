import { crc32 } from 'node:zlib';

/** Also stops a cycle. */
const maxDepth = 100;

class UnsupportedValue extends TypeError {
  path = '';
}

/** Calls `emit` with a text that is equal for equal values, and depends on no library. */
function walk(value: unknown, emit: (text: string) => void, depth: number): void {
  if (depth > maxDepth) throw new UnsupportedValue(`has a cycle, or more than ${maxDepth} levels`);
  if (typeof value === 'function' || typeof value === 'symbol') throw new UnsupportedValue(`is a ${typeof value}`);
  if (typeof value === 'string') emit(`"${value.length}:${value}`);
  else if (typeof value !== 'object' || value === null) emit(`${typeof value}${value},`);
  else if (value instanceof Date) emit(`date${value.getTime()},`);
  else if (value instanceof Uint8Array) emit(`bytes${value.length}:${crc32(value)},`);
  else walkMembers(value, emit, depth);
}

function walkMembers(value: object, emit: (text: string) => void, depth: number): void {
  const isSet = value instanceof Set;
  emit(value instanceof Map ? 'map[' : isSet ? 'set[' : Array.isArray(value) ? '[' : '{');
  for (const [key, member] of entriesOf(value)) {
    try {
      if (!isSet) walk(key, emit, depth + 1);
      walk(member, emit, depth + 1);
    } catch (error) {
      const name = typeof key === 'object' ? '…' : String(key);
      if (error instanceof UnsupportedValue && depth < 8) error.path = `.${name}${error.path}`;
      throw error;
    }
  }
  emit(']');
}

function entriesOf(value: object): Iterable<readonly [unknown, unknown]> {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === Map.prototype || prototype === Set.prototype || prototype === Array.prototype) {
    return (value as Map<unknown, unknown>).entries();
  }
  if (prototype !== Object.prototype && prototype !== null) {
    throw new UnsupportedValue(`is an instance of ${value.constructor?.name ?? 'a class'}`);
  }
  if (Object.hasOwn(value, '__proto__')) throw new UnsupportedValue('has the key __proto__');
  return Object.entries(value);
}

/** Throws a `TypeError` with the path of a value that cannot be stored. `name` starts the path. */
export function checkValue(value: unknown, name: string): void {
  try {
    walk(value, () => {}, 0);
  } catch (error) {
    if (!(error instanceof UnsupportedValue)) throw error;
    const supported = 'primitives, plain objects, arrays, Map, Set, Date and Uint8Array';
    throw new TypeError(`${name}${error.path} ${error.message}; use only ${supported}`);
  }
}

/** Members compare this, so it must not change between releases. */
export function digestOf(value: unknown): number {
  let checksum = 0;
  let pending = '';
  const emit = (text: string): void => {
    pending += text;
    if (pending.length < 16_384) return;
    checksum = crc32(pending, checksum);
    pending = '';
  };
  walk(value, emit, 0);
  return crc32(pending, checksum);
}
