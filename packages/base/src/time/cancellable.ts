import { onAbort } from '../callbacks/on-abort.js';
import { longestDelayMs } from './system-clock.js';

/**
 * Runs `work`, and rejects with `late()` at the timeout or with the reason of the caller's signal, even if `work` never
 * settles. `work` gets a signal of its own, which aborts at the same time, so that its listeners do not outlive the call.
 */
export async function cancellable<T>(
  work: (signal: AbortSignal) => T | Promise<T>,
  {
    signal,
    timeoutMs = Number.POSITIVE_INFINITY,
  }: { readonly signal?: AbortSignal | undefined; readonly timeoutMs?: number },
  late: () => unknown = () => new Error(`no response within ${Math.round(timeoutMs)} ms`),
): Promise<T> {
  signal?.throwIfAborted();
  const own = new AbortController();
  const abandoned = new Promise<never>((_, reject) => {
    own.signal.addEventListener('abort', () => reject(own.signal.reason), { once: true });
  });
  const stopListening = onAbort(signal, (reason) => own.abort(reason));
  // Node fires a longer timer at once, so a timeout above 24 days counts as none.
  const timer = timeoutMs <= longestDelayMs ? setTimeout(() => own.abort(late()), timeoutMs) : undefined;
  try {
    return await Promise.race([work(own.signal), abandoned]);
  } finally {
    clearTimeout(timer);
    stopListening();
  }
}
