import { once } from 'node:events';
import type { ClientRequest } from 'node:http';
import { alreadyRead } from './already-read.js';
import { discard, type RequestBody } from './bodies.js';

/**
 * Sends the body as fast as the leader reads it. If the body fails, so does the request, so that the leader cannot take a
 * part for the whole.
 */
export function sendUpload(upload: RequestBody, outgoing: ClientRequest): void {
  // A client that is still sending would be blocked.
  outgoing.once('close', () => outgoing.writableEnded || discard(upload.reader));
  copy(upload, outgoing).catch((error: Error) => outgoing.destroy(error));
}

async function copy({ reader, declared }: RequestBody, outgoing: ClientRequest): Promise<void> {
  let chunk = await reader.read();
  // Another adapter has made this request from a stream that had ended.
  if (chunk.done === true && declared > 0) throw alreadyRead();
  if (!Number.isNaN(declared)) outgoing.setHeader('content-length', declared);
  // Node would send the body of a DELETE without any framing.
  else if (chunk.done !== true) outgoing.setHeader('transfer-encoding', 'chunked');
  let left = declared;
  for (; chunk.done !== true; chunk = await reader.read()) {
    if (outgoing.destroyed) return;
    left -= Buffer.byteLength(chunk.value);
    // The leader would take the excess for another request.
    if (left < 0) break;
    if (!outgoing.write(chunk.value)) await once(outgoing, 'drain');
  }
  if (Math.abs(left) > 0) throw new Error(`the body does not have the ${declared} bytes of its Content-Length`);
  outgoing.end();
}
