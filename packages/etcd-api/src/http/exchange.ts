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

// These are classes, because V8 keeps an object literal with getters, and all that they refer to, until a full garbage collection.

export class Http1Exchange implements Exchange {
  readonly method: string;
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly #response: ServerResponse;

  constructor(
    readonly input: IncomingMessage,
    response: ServerResponse,
  ) {
    this.#response = response;
    this.method = input.method ?? '';
    this.target = input.url ?? '';
    this.headers = input.headers;
  }

  get isClosed(): boolean {
    return this.#response.destroyed;
  }

  get hasResponded(): boolean {
    return this.#response.headersSent;
  }

  onClose(listener: () => void): void {
    this.#response.once('close', listener);
  }

  respond(status: number, headers: OutgoingHttpHeaders): void {
    this.#response.writeHead(status, headers);
  }

  write(chunk: Buffer, done: () => void): void {
    this.#response.write(chunk, done);
  }

  end(last?: string): void {
    this.#response.end(last);
  }

  abort(): void {
    this.input.socket.destroy();
  }
}

export class Http2Exchange implements Exchange {
  readonly method: string;
  readonly target: string;

  constructor(
    readonly input: ServerHttp2Stream,
    readonly headers: IncomingHttpHeaders,
  ) {
    this.method = String(headers[':method']);
    this.target = String(headers[':path']);
  }

  get isClosed(): boolean {
    return this.input.destroyed || this.input.closed;
  }

  get hasResponded(): boolean {
    return this.input.headersSent;
  }

  onClose(listener: () => void): void {
    this.input.on('close', listener);
  }

  respond(status: number, fields: OutgoingHttpHeaders): void {
    this.input.respond({ ':status': status, ...fields });
  }

  write(chunk: Buffer, done: () => void): void {
    this.input.write(chunk, done);
  }

  end(last?: string): void {
    // Node ends the response to HEAD with its headers.
    if (!this.input.writableEnded) this.input.end(last);
  }

  abort(): void {
    this.input.close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  }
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
