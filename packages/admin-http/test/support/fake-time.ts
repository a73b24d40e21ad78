import { onTestFinished, vi } from 'vitest';

/** Vitest's fake timers, until the test ends. */
export function useFakeTime(options = {}) {
  vi.useFakeTimers(options);
  onTestFinished(() => void vi.useRealTimers());
}
