import { streamResponse } from './stream-response.js';

/** A response that streams `chunks`. Waits for the first chunk, so that an early error still gets its HTTP status. */
export async function byteStream(chunks: AsyncGenerator<Uint8Array>): Promise<Response> {
  let next = await chunks.next();
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      if (next.done === true) return controller.close();
      controller.enqueue(next.value);
      next = await chunks.next();
    },
    async cancel() {
      await chunks.return(undefined);
    },
  });
  return streamResponse(body, 'application/octet-stream');
}
