import type { IncomingMessage } from 'node:http';
import { pipeline, type Readable } from 'node:stream';
import { constants, createBrotliDecompress, createUnzip } from 'node:zlib';
import { webStreamOf } from './bodies.js';
import { hopHeadersOf } from './hop-headers.js';

/** Undoes the compression of a server that was asked for none. The flush accepts an empty body, as that of a HEAD. */
function decompressed(answer: IncomingMessage): Readable {
  const encoding = answer.headers['content-encoding'] ?? '';
  if (!/^(x-gzip|gzip|deflate|br)$/i.test(encoding)) return answer;
  const decompressor = /^br$/i.test(encoding)
    ? createBrotliDecompress({ finishFlush: constants.BROTLI_OPERATION_FLUSH })
    : createUnzip({ finishFlush: constants.Z_SYNC_FLUSH });
  // The reader of the body gets the error.
  return pipeline(answer, decompressor, () => {});
}

/**
 * Converts Node's response to a request with `method`, without the headers of the connection.
 * @internal
 */
export function responseFrom(answer: IncomingMessage, method: string): Response {
  const { statusCode: status = 0, rawHeaders } = answer;
  if (status < 200 || status > 599) throw new Error(`a response cannot have the status ${status}`);
  const source = decompressed(answer);
  const dropped = hopHeadersOf(answer.headers.connection);
  if (source !== answer) dropped.push('content-encoding', 'content-length');
  const hasBody = method !== 'HEAD' && ![204, 205, 304].includes(status);
  const headers: [string, string][] = [];
  for (let at = 0; at < rawHeaders.length; at += 2) {
    const name = rawHeaders[at]!.toLowerCase();
    if (!dropped.includes(name)) headers.push([name, rawHeaders[at + 1]!]);
  }
  // Frees the connection.
  if (!hasBody) source.resume();
  return new Response(hasBody ? webStreamOf(source, 'destroy') : null, { status, headers });
}
