import { alreadyRead } from './already-read.js';

/** The body of a request on its way to the leader. */
export interface Upload {
  /** It fails rather than end early, so that the leader cannot take a part for the whole. */
  readonly body: ReadableStream<Uint8Array>;
  /** Drops what is left. `fetch` only stops reading, which would block a client that is still sending. */
  discard(): void;
}

/** Null for a request without a body. Throws if a parser has taken the body. */
export function uploadOf(request: Request): Upload | null {
  const declared = Number(request.headers.get('content-length') ?? Number.NaN);
  if (request.bodyUsed) {
    if (declared === 0) return null;
    throw alreadyRead();
  }
  if (request.body === null) return null;
  const reader = request.body.getReader();
  let isEmpty = true;
  let isDiscarded = false;
  const body = new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        const { value, done } = await reader.read();
        if (isDiscarded) throw new Error('the rest of the body was discarded');
        // Another adapter has made this request from a stream that had ended.
        if (done && isEmpty && declared > 0) throw alreadyRead();
        isEmpty = false;
        if (done) controller.close();
        else controller.enqueue(value);
      },
    },
    { highWaterMark: 0 },
  );
  const discard = (): void => {
    isDiscarded = true;
    reader.cancel().catch(() => {});
  };
  return { body, discard };
}
