/** Changes everything in `value` that can be changed, at every depth, as a careless program might. */
export function scribbleOn(value: unknown, seen = new Set<unknown>()): void {
  if (typeof value !== 'object' || value === null || seen.has(value)) return;
  seen.add(value);
  if (value instanceof Uint8Array) return void value.fill(255);
  for (const [key, inner] of Object.entries(value)) {
    scribbleOn(inner, seen);
    Reflect.set(value, key, 'scribbled');
  }
  if (Array.isArray(value)) Reflect.set(value, 'length', 0);
}
