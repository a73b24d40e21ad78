import { onTestFinished, vi } from 'vitest';

/** For the rest of the test, a timeout passes only when the test advances the time. Sockets work as usual. */
export function holdTimeouts(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  onTestFinished(() => void vi.useRealTimers());
}
