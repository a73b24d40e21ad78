/**
 * The sizes of the maps and sets that `root` holds, summed by their path. It does not enter the objects in `except`, and
 * cannot see `#` members or closures.
 */
export function collectionSizes(root: object, except: readonly object[] = []): Record<string, number> {
  const seen = new Set(except);
  const sizes = {};
  const queue = [[root, '']];
  for (const [value, path] of queue) {
    if (typeof value !== 'object' || value === null || seen.has(value) || ArrayBuffer.isView(value)) continue;
    seen.add(value);
    const isCollection = value instanceof Map || value instanceof Set;
    if (isCollection) sizes[path] = (sizes[path] ?? 0) + value.size;
    if (isCollection || Array.isArray(value)) for (const item of value.values()) queue.push([item, `${path}[]`]);
    else for (const [name, item] of Object.entries(value)) queue.push([item, `${path}.${name}`]);
  }
  return sizes;
}

/** The paths whose size has grown by at least `step`. */
export function grown(before: Record<string, number>, after: Record<string, number>, step: number): string[] {
  return Object.keys(after).filter((path) => after[path] - (before[path] ?? 0) >= step);
}
