import http, { type Agent, type ClientRequest, type IncomingMessage } from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import type { RequestBody } from './bodies.js';
import { sendUpload } from './upload.js';

const connectTimeoutMs = 10_000;
/** A response whose server has vanished must not hold its client for ever. */
const silenceMs = 300_000;

/** @internal */
export interface HttpCallOptions {
  readonly agent: Agent;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly upload: RequestBody | string | null;
  readonly signal: AbortSignal;
  /** For the headers of the response. */
  readonly timeoutMs: number;
}

/**
 * One HTTP request. It is never sent twice.
 * @internal
 */
export class HttpCall {
  /** Resolves once the headers of the response have arrived. */
  readonly answer: Promise<IncomingMessage>;
  /** While this is false, nothing was sent. An error's code does not tell: `ECONNRESET` also occurs in a TLS handshake. */
  wasConnected = false;
  readonly #outgoing: ClientRequest;
  #incoming: IncomingMessage | undefined;
  #reject: (reason: unknown) => void = () => {};

  /** Starts the request once the event loop has polled the network, so that it takes no connection whose server has closed it. */
  static async start(url: URL, options: HttpCallOptions): Promise<HttpCall> {
    // The first immediate may run before the next poll.
    await new Promise((polled) => setImmediate(setImmediate, polled));
    dropEndedSockets(options.agent);
    return new HttpCall(url, options);
  }

  private constructor(url: URL, { agent, method, headers, upload, signal, timeoutMs }: HttpCallOptions) {
    signal.throwIfAborted();
    const isSecure = url.protocol === 'https:';
    // Credentials in the URL must not be lent to a forwarded request.
    const options = { method, headers, agent, auth: null };
    const { ca, cert, key } = https.globalAgent.options;
    const outgoing = isSecure ? https.request(url, { ca, cert, key, ...options }) : http.request(url, options);
    this.#outgoing = outgoing;
    const timer = this.#abortAfter(timeoutMs, 'no response');
    const abort = (): void => this.abort(signal.reason);
    signal.addEventListener('abort', abort);
    outgoing.on('socket', (socket) => this.#watchConnecting(socket, isSecure));
    this.answer = new Promise((resolve, reject) => {
      this.#reject = reject;
      outgoing.on('error', reject).on('response', (incoming) => {
        clearTimeout(timer);
        this.#receive(incoming);
        resolve(incoming);
      });
      outgoing.on('close', () => {
        clearTimeout(timer);
        signal.removeEventListener('abort', abort);
        // Node reports no error after a 101.
        if (this.#incoming === undefined) reject(new Error('the connection was closed'));
      });
    });
    if (upload === null || typeof upload === 'string') outgoing.end(upload ?? undefined);
    else sendUpload(upload, outgoing);
  }

  /** Destroying only the request would drop the unread part of its response, which would then end in good order. */
  abort(reason: unknown): void {
    (this.#incoming ?? this.#outgoing).destroy(reason as Error);
    // A request that has no socket yet would report it only later.
    this.#reject(reason);
  }

  #abortAfter(ms: number, what: string): NodeJS.Timeout {
    const abort = (): void => this.abort(Object.assign(new Error(`${what} within ${ms} ms`), { code: 'ETIMEDOUT' }));
    // Node fires a longer timer at once.
    return setTimeout(abort, Math.min(ms, 2 ** 31 - 1));
  }

  #watchConnecting(socket: Socket, isSecure: boolean): void {
    if (!this.#outgoing.reusedSocket) readOnAfterFailedWrite(socket);
    if (!socket.connecting) {
      this.wasConnected = !socket.destroyed;
      return;
    }
    const timer = this.#abortAfter(connectTimeoutMs, 'no connection');
    this.#outgoing.once('close', () => clearTimeout(timer));
    socket.once(isSecure ? 'secureConnect' : 'connect', () => {
      clearTimeout(timer);
      this.wasConnected = true;
    });
  }

  #receive(incoming: IncomingMessage): void {
    const outgoing = this.#outgoing;
    const { socket } = incoming;
    this.#incoming = incoming;
    // A server that has responded in full reads no more of the upload.
    if (!outgoing.writableFinished) incoming.once('end', () => outgoing.writableFinished || outgoing.destroy());
    const timer = setTimeout(() => {
      // A client that has yet to read what has arrived is the cause of the silence.
      if (incoming.readableLength > 0 || socket.isPaused()) timer.refresh();
      else this.abort(new Error(`the server has sent nothing for ${silenceMs} ms`));
    }, silenceMs).unref();
    const onData = (): void => {
      timer.refresh();
      // A response that nobody reads must not keep the process alive.
      if (incoming.complete) socket.unref();
    };
    socket.on('data', onData);
    // Node is still parsing the packet that has the headers.
    queueMicrotask(() => outgoing.destroyed || onData());
    outgoing.once('close', () => {
      clearTimeout(timer);
      socket.off('data', onData);
    });
  }
}

/** An agent offers an idle socket until its `close` event, which comes some turns of the event loop after its end. */
function dropEndedSockets({ freeSockets }: Agent): void {
  for (const sockets of Object.values(freeSockets)) {
    for (const socket of sockets?.filter(({ readable }) => !readable) ?? []) socket.destroy().emit('agentRemove');
  }
}

/**
 * A server that refuses an upload may respond and close at once. The next write then fails, and Node would close the socket
 * with that response unread. Reading finds either the response or the end of the connection.
 */
function readOnAfterFailedWrite(socket: Socket): void {
  type Done = (error?: NodeJS.ErrnoException | null) => void;
  const lenient = (done: Done): Done => {
    return (error) => done(error?.code === 'EPIPE' || error?.code === 'ECONNRESET' ? null : error);
  };
  const { _write: write, _writev: writev } = socket;
  socket._write = (chunk, encoding, done) => write.call(socket, chunk, encoding, lenient(done));
  if (writev) socket._writev = (chunks, done) => writev.call(socket, chunks, lenient(done));
}
