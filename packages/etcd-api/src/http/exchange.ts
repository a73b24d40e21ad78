import type { IncomingHttpHeaders, IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { constants, type ServerHttp2Stream } from 'node:http2';
import type { Readable } from 'node:stream';

/** A request and its response, in HTTP/1.1 or HTTP/2. */
export interface Exchange {
  readonly method: string;
  /** The path and the query. */
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly input: Readable;
  /** The response is complete, or the client has gone. */
  readonly isClosed: boolean;
  readonly hasResponded: boolean;
  onClose(listener: () => void): void;
  respond(status: number, headers: OutgoingHttpHeaders): void;
  /** `done` is not called if it closes first. */
  write(chunk: Buffer, done: () => void): void;
  end(last?: string): void;
  abort(): void;
}

export function http1Exchange(request: IncomingMessage, response: ServerResponse): Exchange {
  return {
    method: request.method ?? '',
    target: request.url ?? '',
    headers: request.headers,
    input: request,
    get isClosed() {
      return response.destroyed;
    },
    get hasResponded() {
      return response.headersSent;
    },
    onClose: (listener) => response.once('close', listener),
    respond: (status, headers) => response.writeHead(status, headers),
    write: (chunk, done) => response.write(chunk, done),
    end: (last) => response.end(last),
    abort: () => request.socket.destroy(),
  };
}

export function http2Exchange(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): Exchange {
  return {
    method: String(headers[':method']),
    target: String(headers[':path']),
    headers,
    input: stream,
    get isClosed() {
      return stream.destroyed || stream.closed;
    },
    get hasResponded() {
      return stream.headersSent;
    },
    onClose: (listener) => stream.once('close', listener),
    respond: (status, fields) => stream.respond({ ':status': status, ...fields }),
    write: (chunk, done) => stream.write(chunk, done),
    // Node ends the response to HEAD with its headers.
    end: (last) => stream.writableEnded || stream.end(last),
    abort: () => stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM),
  };
}

/** A complete, small response. */
export interface Page {
  readonly status: number;
  readonly text: string;
  /** Default: plain text. */
  readonly type?: string;
  readonly headers?: OutgoingHttpHeaders;
}

export function sendPage(exchange: Exchange, { status, text, type, headers }: Page): void {
  if (exchange.isClosed) return;
  const content = { 'content-type': type ?? 'text/plain; charset=utf-8', 'content-length': Buffer.byteLength(text) };
  exchange.respond(status, { ...content, 'x-content-type-options': 'nosniff', ...headers });
  exchange.end(text);
  exchange.input.resume();
}
