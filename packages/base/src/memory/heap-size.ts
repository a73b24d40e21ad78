/** Estimates the heap size of parsed JSON. With many small objects it is twenty to fifty times the size of the text. */
export function heapSizeOf(value: unknown): number {
  return sizeOf(value, 8);
}

/**
 * The same without the gaps between integer keys, for a limit on an application's own data. This estimate must never
 * grow, or data that fit such a limit would be rejected after an upgrade.
 */
export function heapSizeWithoutGaps(value: unknown): number {
  return sizeOf(value, 0);
}

function sizeOf(value: unknown, bytesPerSlot: number): number {
  let bytes = 0;
  // A client chooses the depth, so this does not recurse.
  for (const rest = [value]; rest.length > 0;) {
    const next = rest.pop();
    if (typeof next === 'string') bytes += 24 + next.length;
    else if (typeof next !== 'object' || next === null) bytes += 16;
    else if (ArrayBuffer.isView(next)) bytes += 128 + next.byteLength;
    else {
      bytes += 64;
      if (Array.isArray(next)) for (const item of next) rest.push(item);
      else bytes += bytesPerSlot * pushFields(next as Record<string, unknown>, rest);
    }
  }
  return bytes;
}

const maxSlotsPerKey = 36;
const maxArrayIndex = 2 ** 32 - 2;

/** Returns the slots for keys that are integers: V8 keeps those in a list with gaps, so `{"34":0}` has 35 slots. */
function pushFields(object: Record<string, unknown>, rest: unknown[]): number {
  let count = 0;
  let slots = 0;
  for (const name in object) {
    rest.push(name, object[name]);
    if (!isArrayIndex(name)) continue;
    count++;
    // Such keys come in ascending order.
    slots = Number(name) + 1;
  }
  // With more gaps V8 uses a hash table, in which a key takes about as much as is counted for its name.
  return slots <= maxSlotsPerKey * count ? slots : maxSlotsPerKey;
}

function isArrayIndex(name: string): boolean {
  return name.charCodeAt(0) <= 57 && /^(0|[1-9]\d*)$/.test(name) && Number(name) <= maxArrayIndex;
}
