import { Names } from './names.js';

/** The names of a client. Its timers do not keep the process alive. */
export function clientNames(): Names {
  const setTimer = (callback: () => void, delayMs: number): { cancel(): void } => {
    const timer = setTimeout(callback, delayMs).unref();
    return { cancel: () => clearTimeout(timer) };
  };
  return new Names({ clock: { now: () => performance.now(), setTimer }, retryMs: 250 });
}
