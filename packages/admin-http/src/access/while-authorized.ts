/**
 * A streaming response that fails as soon as `authorize` throws, because a token can be removed while the stream lasts. Each chunk is
 * checked, so a quiet stream needs no timer.
 */
export function whileAuthorized(response: Response, authorize: () => unknown): Response {
  if (response.body === null) return response;
  const source = response.body.getReader();
  const body = new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        const { done, value } = await source.read();
        if (done) return controller.close();
        try {
          authorize();
        } catch (error) {
          await source.cancel();
          throw error;
        }
        controller.enqueue(value);
      },
      cancel: (reason) => source.cancel(reason),
    },
    // Reading ahead would hide a slow client from the source.
    { highWaterMark: 0 },
  );
  return new Response(body, { status: response.status, headers: response.headers });
}
