/**
 * A body that comes from Node usually goes to Node again. It is shown to the rules as a web stream, but read from its
 * source, because a web stream costs more than the rest of a small request.
 */
import { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { alreadyRead } from './already-read.js';
import { hasSender } from './sender.js';

export type Body = ReadableStream<Uint8Array> | Readable;

/** The part of a web stream's reader that a stream of Node can offer too. */
export interface BodyReader {
  read(): Promise<{ readonly done?: false; readonly value: Uint8Array } | { readonly done: true }>;
  /** Disposes of the rest. */
  cancel(): Promise<void>;
}

/** The rest of a request is drained, so that the response can be sent on the same connection. That of a response is not waited for. */
type Rest = 'drain' | 'destroy';

class NodeReader implements BodyReader {
  isTaken = false;
  readonly #source: Readable;
  readonly #rest: Rest;
  #hasBegun = false;
  #chunks: AsyncIterator<Uint8Array> | undefined;

  constructor(source: Readable, rest: Rest) {
    this.#source = source;
    this.#rest = rest;
  }

  /** A body has one reader. A second one would take a part for the whole. */
  take(): this {
    if (this.isTaken) throw alreadyRead();
    this.isTaken = true;
    return this;
  }

  async read(): ReturnType<BodyReader['read']> {
    const source = this.#source;
    // A middleware may have read the body and put it back.
    if (!this.#hasBegun && source.readableDidRead && source.readableLength === 0) throw alreadyRead();
    this.#hasBegun = true;
    // A small body has usually arrived with its headers.
    if (this.#chunks === undefined && source instanceof IncomingMessage && source.complete && !source.readableAborted) {
      const value: Buffer | null = source.read();
      return value === null ? { done: true } : { value };
    }
    this.#chunks ??= source.iterator({ destroyOnReturn: false });
    return this.#chunks.next();
  }

  async cancel(): Promise<void> {
    if (this.#rest === 'destroy') this.#source.destroy();
    await this.#chunks?.return?.();
    this.#source.resume();
  }
}

const nodeReaders = new WeakMap<ReadableStream, NodeReader>();

/** The body stays in `source` until it is read. */
export function webStreamOf(source: Readable, rest: Rest): ReadableStream<Uint8Array> {
  const ofNode = new NodeReader(source, rest);
  let reader: BodyReader | undefined;
  const stream = new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        reader ??= ofNode.take();
        const chunk = await reader.read();
        if (chunk.done === true) controller.close();
        else controller.enqueue(chunk.value);
      },
      cancel: () => (reader ?? ofNode.take()).cancel(),
    },
    { highWaterMark: 0 },
  );
  nodeReaders.set(stream, ofNode);
  return stream;
}

export function readerOf(body: ReadableStream<Uint8Array>): BodyReader {
  return nodeReaders.get(body)?.take() ?? body.getReader();
}

/** The body of a request, and the length that its sender has declared. */
export interface RequestBody {
  readonly reader: BodyReader;
  /** NaN without a `Content-Length`. */
  readonly declared: number;
}

export type WithBody = Pick<Request, 'headers'> & { readonly body: Body | null; readonly bodyUsed?: boolean };

/** Null for a request without a body. Throws if a parser has taken the body. */
export function bodyOf(request: WithBody): RequestBody | null {
  const { body, bodyUsed, headers } = request;
  const declared = Number(headers.get('content-length') ?? Number.NaN);
  if (body instanceof Readable) return { reader: new NodeReader(body, 'drain'), declared };
  const isUsed = bodyUsed === true || (body !== null && nodeReaders.get(body)?.isTaken === true);
  if (isUsed && declared !== 0) throw alreadyRead();
  if (isUsed || body === null) return null;
  const reader = readerOf(body);
  return { reader: reader instanceof NodeReader || !hasSender(request) ? reader : draining(reader), declared };
}

/** Hono's server stops reading a body that is cancelled, which would block a client that is still sending. */
function draining(reader: BodyReader): BodyReader {
  return {
    read: () => reader.read(),
    async cancel() {
      while ((await reader.read()).done !== true);
    },
  };
}

/** Disposes of the rest of a body, and does not wait for its sender. */
export function discard(reader: BodyReader): void {
  reader.cancel().catch(() => {});
}
