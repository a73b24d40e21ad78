import { onAbort } from '../callbacks/on-abort.js';
import type { Clock, Timer } from '../contracts/clock.js';
import { longestDelayMs } from './system-clock.js';

/** Not `systemClock`, which waits for the rest if a timer fires early. Tests stub `setTimeout` to skip the delays of retries. */
export const plainTimers: Pick<Clock, 'setTimer'> = {
  setTimer(callback, delayMs) {
    const timer = setTimeout(callback, Math.min(delayMs, longestDelayMs));
    return { cancel: () => clearTimeout(timer) };
  },
};

/** Resolves after the delay, or as soon as `signal` aborts. */
export async function pause(delayMs: number, signal: AbortSignal | undefined, clock = plainTimers): Promise<void> {
  if (signal?.aborted) return;
  await new Promise<void>((resolve) => {
    let timer: Timer | undefined;
    const done = (): void => {
      timer?.cancel();
      stopListening();
      resolve();
    };
    const stopListening = onAbort(signal, done);
    timer = clock.setTimer(done, delayMs);
  });
}
