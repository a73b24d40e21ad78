import { STATUS_CODES } from 'node:http';
import type { Type } from 'protobufjs';
import type { Body } from '../grpc/body.js';
import type { CallChannel, Received } from '../grpc/channel.js';
import { type GrpcError, messageTooLarge, Status } from '../grpc/status.js';
import type { Messages } from '../protocol/messages.js';
import { type Exchange, type Page, sendPage } from './exchange.js';
import { JsonSplitter, malformed, protobufOf } from './json-requests.js';
import { jsonOf } from './json-responses.js';
import type { Route } from './routes.js';

const type = 'application/json';
/** In characters. Clients such as etcd3gw parse each HTTP chunk of a stream by itself, so a message is only split if it is huge. */
const chunkLength = { unary: 64 * 1024, streamed: 8 * 1024 * 1024 };
const pauseLength = 64 * 1024;

const httpStatuses: Readonly<Record<number, number>> = {
  [Status.canceled]: 408,
  [Status.invalidArgument]: 400,
  [Status.deadlineExceeded]: 504,
  [Status.notFound]: 404,
  [Status.permissionDenied]: 403,
  [Status.resourceExhausted]: 429,
  [Status.failedPrecondition]: 400,
  [Status.outOfRange]: 400,
  [Status.unimplemented]: 501,
  [Status.unavailable]: 503,
  [Status.unauthenticated]: 401,
};

/** The builds of etcd differ in the fields of an error, so it has those of all. */
export function errorPage(error: GrpcError, isStreamed = false): Page {
  const code = error.status;
  const message = error.message.slice(0, 1_000);
  const status = httpStatuses[code] ?? 500;
  if (!isStreamed) return { status, type, text: JSON.stringify({ error: message, code, message }) };
  const inner = { grpc_code: code, http_code: status, message, http_status: STATUS_CODES[status], code };
  return { status, type, text: `${JSON.stringify({ error: inner })}\n` };
}

/** A call through the JSON gateway. Each response of a stream is a line, `{"result":…}`. */
export class GatewayChannel implements CallChannel {
  readonly #splitter: JsonSplitter;
  readonly #request: Type;
  readonly #response: Type;
  readonly #streams: Route['streams'];
  readonly #maxMessageBytes: number;

  constructor(
    readonly exchange: Exchange,
    route: Route,
    messages: Messages,
    maxMessageBytes: number,
  ) {
    this.#maxMessageBytes = maxMessageBytes;
    // Base64 makes bytes a third longer.
    this.#splitter = new JsonSplitter(maxMessageBytes);
    [this.#request, this.#response] = [messages.type(route.request), messages.type(route.response)];
    this.#streams = route.streams;
  }

  get bufferedBytes(): number {
    return this.#splitter.bufferedBytes;
  }

  read(chunk: Buffer): Received[] {
    const objects = this.#splitter.push(chunk, this.#streams === 'both' ? Number.POSITIVE_INFINITY : 1);
    return objects.map((json) => () => {
      const message = protobufOf(this.#request, json);
      if (message.length > this.#maxMessageBytes) throw messageTooLarge(message.length, this.#maxMessageBytes);
      return message;
    });
  }

  missingRequest(): Buffer {
    if (this.bufferedBytes > 0) throw malformed('unexpected EOF');
    return Buffer.alloc(0);
  }

  *chunksOf({ parts }: Body): Generator<Buffer | null, void> {
    const isStreamed = this.#streams !== undefined;
    let text = isStreamed ? '{"result":' : '';
    let pausedAt = 0;
    for (const piece of jsonOf(this.#response, parts)) {
      if (text.length >= chunkLength[isStreamed ? 'streamed' : 'unary']) {
        yield Buffer.from(text);
        [text, pausedAt] = ['', 0];
      } else if (text.length - pausedAt >= pauseLength) {
        pausedAt = text.length;
        yield null;
      }
      text += piece;
    }
    yield Buffer.from(isStreamed ? `${text}}\n` : text);
  }

  begin(): void {
    this.exchange.respond(200, { 'content-type': type });
  }

  end(error: GrpcError | undefined): void {
    const { exchange } = this;
    const page = error && errorPage(error, this.#streams !== undefined);
    if (exchange.hasResponded) exchange.end(page?.text);
    else sendPage(exchange, page ?? { status: 200, type, text: '' });
  }
}
