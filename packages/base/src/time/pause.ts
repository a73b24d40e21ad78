import { onAbort } from '../callbacks/on-abort.js';
import type { Clock } from '../contracts/clock.js';
import { systemClock } from './system-clock.js';

/** Resolves after the delay, or as soon as `signal` aborts. */
export async function pause(
  delayMs: number,
  signal: AbortSignal | undefined,
  clock: Clock = systemClock,
): Promise<void> {
  if (signal?.aborted) return;
  await new Promise<void>((resolve) => {
    const done = (): void => {
      timer.cancel();
      stopListening();
      resolve();
    };
    const stopListening = onAbort(signal, done);
    const timer = clock.setTimer(done, delayMs);
  });
}
