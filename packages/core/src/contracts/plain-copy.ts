/**
 * A deep copy for a user's code, which may change what it gets. Freezing would break programs that sort a list.
 * Only arrays and plain objects are copied: errors, secrets and other instances keep their identity.
 * @internal
 */
export function plainCopy<T>(value: T): T {
  // The cast is safe: the copy has the shape of the original.
  return copyOf(value, []) as T;
}

/** `ancestors` ends the descent at a cycle, which a user's own object may have. */
function copyOf(value: unknown, ancestors: readonly object[]): unknown {
  if (typeof value !== 'object' || value === null || ancestors.includes(value)) return value;
  const path = [...ancestors, value];
  if (Array.isArray(value)) return value.map((item) => copyOf(item, path));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) copy[key] = copyOf(copy[key], path);
  return prototype === null ? Object.setPrototypeOf(copy, null) : copy;
}
