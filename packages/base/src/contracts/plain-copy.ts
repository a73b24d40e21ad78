/**
 * A deep copy for a user's code, which may change what it gets. Freezing would break programs that sort a list.
 * Only arrays and plain objects are copied: errors, secrets and other instances keep their identity.
 */
export function plainCopy<T>(value: T): T {
  // The cast is safe: the copy has the shape of the original.
  return copyOf(value, new Map()) as T;
}

/** With `copies`, each object is copied once, even if a user's objects refer to each other. */
function copyOf(value: unknown, copies: Map<object, unknown>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (Array.isArray(value)) {
    // This keeps a subclass and holes.
    const items: unknown[] = value.slice();
    copies.set(value, items);
    value.forEach((item, i) => {
      items[i] = copyOf(item, copies);
    });
    return items;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return value;
  const copy: Record<string, unknown> = { ...value };
  copies.set(value, copy);
  for (const key of Object.keys(copy)) copy[key] = copyOf(copy[key], copies);
  return prototype === null ? Object.setPrototypeOf(copy, null) : copy;
}
