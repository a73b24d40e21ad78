/** A response that proxies pass on as it is sent: `X-Accel-Buffering` is for nginx, `no-transform` for whatever compresses. */
export function streamResponse(body: ReadableStream<Uint8Array>, type: string): Response {
  const headers = { 'Content-Type': type, 'Cache-Control': 'no-store, no-transform', 'X-Accel-Buffering': 'no' };
  return new Response(body, { headers });
}

/** Whether `streamResponse` has made it. */
export const isStream = (response: Response): boolean => response.headers.has('X-Accel-Buffering');
