import { onTestFinished, vi } from 'vitest';
import { LoneMap, set, times } from '../../../../tooling/vitest/lone-map.ts';

/** A map with `count` keys, and the limits of the pages that are requested from it. */
export async function filled(count: number, valueAt: (i: number) => unknown = () => 1) {
  const map = new LoneMap();
  const keys = times(count, (i) => `p/${100_000 + i}`);
  for (let at = 0; at < count; at += 100) {
    await map.apply({ type: 'txn', then: times(100, (i) => set(keys[at + i], valueAt(at + i))) });
  }
  const read = vi.spyOn(map, 'read');
  // A busy machine must not make pages seem slow.
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  return { now, map, kv: map.kv, keys, read, limits: () => read.mock.calls.map(([{ limit }]) => limit) };
}
