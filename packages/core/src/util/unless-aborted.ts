/** Settles like `call`, or rejects as soon as `signal` aborts, since not every library supports cancellation. */
export function unlessAborted<T>(call: PromiseLike<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    const forget = (): void => signal.removeEventListener('abort', abort);
    call.then(resolve, reject).then(forget, forget);
  });
}
