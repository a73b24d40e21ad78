import { vi } from 'vitest';

/** Repeats `check` until it no longer throws, in real time. It gives up just before the test does, so that its error is shown. */
export const eventually = <T>(check: () => T): Promise<Awaited<T>> =>
  vi.waitFor(check, { timeout: 55_000, interval: 5 });
