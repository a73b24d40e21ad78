import type { ServerResponse } from 'node:http';
import { finished } from 'node:stream';
import { type BodyReader, discard, readerOf } from '../bodies.js';
import { isOverruled } from '../cookies.js';
import { isOfLeader } from '../forward.js';

/**
 * Writes a web `Response` to Node's response.
 *
 * @param bytes the body, if `result` has none
 */
export async function send(result: Response, response: ServerResponse, bytes?: Uint8Array): Promise<void> {
  const { status, headers, body } = result;
  response.statusCode = status;
  for (const [name, value] of headers) if (name !== 'set-cookie') response.setHeader(name, value);
  const cookies = headers.getSetCookie();
  if (cookies.length > 0) response.setHeader('set-cookie', cookies);
  if (cookies.length > 0 && isOfLeader(result)) keepCookies(response, cookies);
  if (body === null) {
    response.end(bytes);
    return;
  }
  const reader = readerOf(body);
  const isEvents = headers.get('content-type')?.startsWith('text/event-stream') === true;
  const flushes = headers.has('content-length') ? undefined : flushesOf(response, isEvents);
  // If the client or the leader disconnects midway, the connection is closed: the status has already been sent.
  copy(reader, response, flushes?.written).catch(() => response.destroy());
  const failure = await new Promise((ended) => finished(response, { readable: false }, ended));
  flushes?.stop();
  if (failure) discard(reader);
}

async function copy(reader: BodyReader, response: ServerResponse, onWritten?: () => void): Promise<void> {
  let resume = (): void => {};
  // One listener for all chunks, because the package `compression` takes listeners that cannot be removed.
  response.on('drain', () => resume());
  for (let chunk = await reader.read(); chunk.done !== true; chunk = await reader.read()) {
    const hasRoom = response.write(chunk.value);
    onWritten?.();
    if (!hasRoom) await new Promise<void>((drained) => (resume = drained));
  }
  response.end();
}

/** Keeps the leader's cookies against earlier middleware that sets its own as the headers go out. */
function keepCookies(response: ServerResponse, ofLeader: readonly string[]): void {
  const setHeader = response.setHeader.bind(response);
  response.setHeader = (name, value) => {
    if (name.toLowerCase() !== 'set-cookie') return setHeader(name, value);
    const others = [value]
      .flat()
      .map(String)
      .filter((cookie) => !isOverruled(cookie, ofLeader));
    return setHeader(name, [...others, ...ofLeader]);
  };
}

/** Flushing each chunk of a download would defeat its compression, so only events are flushed sooner than this. */
const flushEveryMs = 100;

interface Flushes {
  written(): void;
  stop(): void;
}

/** A body of unknown length may be a stream, so neither the headers nor a chunk may wait for the next chunk. */
function flushesOf(response: ServerResponse & { flush?(): void }, isEvents: boolean): Flushes {
  // A body that is ready shares a packet with the headers.
  const waiting = setImmediate(() => {
    if (!response.headersSent) response.flushHeaders();
  });
  let timer: NodeJS.Timeout | undefined;
  const flush = (): void => {
    timer = undefined;
    // The package `compression` adds `flush`.
    if (!response.writableEnded) response.flush?.();
  };
  return {
    written() {
      if (isEvents) flush();
      else if (response.flush !== undefined) timer ??= setTimeout(flush, flushEveryMs);
    },
    stop() {
      clearImmediate(waiting);
      clearTimeout(timer);
    },
  };
}
