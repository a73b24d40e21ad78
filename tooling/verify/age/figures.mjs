/** Measures the process of a part. Import it before the packages, so that it sees all their timers. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';

/** Node lists no timer that is `unref`ed. But a timer that survives a collection is pending, or leaks. */
const timers = /** @type {Set<WeakRef<object>>} */ (new Set());

for (const name of /** @type {const} */ (['setTimeout', 'setInterval'])) {
  const counting = new Proxy(globalThis[name], {
    apply(set, self, args) {
      const timer = Reflect.apply(set, self, args);
      timers.add(new WeakRef(timer));
      return timer;
    },
  });
  Object.assign(globalThis, { [name]: counting });
}

/** Needs `--expose-gc`, and Linux. */
export async function processFigures() {
  // The second collection frees what the finalizers of the first have released.
  for (let i = 0; i < 2; i++) {
    await nextTurn();
    /** @type {() => void} */ (globalThis.gc)();
    for (const timer of timers) if (timer.deref() === undefined) timers.delete(timer);
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return {
    heapBytes: heapUsed,
    bufferBytes: arrayBuffers,
    descriptors: readdirSync('/proc/self/fd').length,
    timers: timers.size,
  };
}

/** A store can delete a file at any time. @param {string} folder */
export function bytesIn(folder) {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.reduce((sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0), 0);
}
