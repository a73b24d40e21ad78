/**
 * Starts a stream now and returns an equivalent one: a generator has run up to its first `await` or `yield` when this
 * returns. A node does this with the stream of `StateMachine.snapshot`, and tests can do the same.
 */
export function startStream(stream: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  if (typeof stream?.[Symbol.asyncIterator] !== 'function') {
    throw new TypeError(
      "the state machine's snapshot() must return an async iterable of bytes, and not the bytes themselves. " +
        'Write: async *snapshot() { yield Buffer.from(JSON.stringify(state)); }',
    );
  }
  const parts = stream[Symbol.asyncIterator]();
  let first: Promise<IteratorResult<Uint8Array>> | null = parts.next();
  // Avoids an unhandled rejection. The reader of the stream still gets the error.
  first.catch(() => {});
  const next = (): Promise<IteratorResult<Uint8Array>> => {
    const result = first ?? parts.next();
    first = null;
    return result;
  };
  let closing: Promise<unknown> | undefined;
  const end = async (): Promise<IteratorResult<Uint8Array>> => {
    closing ??= Promise.resolve(parts.return?.());
    await closing;
    return { done: true, value: undefined };
  };
  return { [Symbol.asyncIterator]: () => ({ next, return: end }) };
}
