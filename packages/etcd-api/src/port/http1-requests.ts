import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { type Exchange, Http1Exchange } from '../http/exchange.js';

/** A client that sends more requests ahead of their turn loses its connection, since the budget does not count those. */
const maxPipelined = 16;

/**
 * Serves the requests of an HTTP/1.1 connection one after another. Responses leave in that order anyway, so a later one could otherwise
 * fill the budget that an earlier one waits for.
 */
export class Http1Requests {
  /** The first one is being served. */
  readonly #queue: (() => Exchange)[] = [];
  #isClosing = false;
  #keepsAlive = true;
  readonly #socket: Socket;
  readonly #serve: (exchange: Exchange) => void;

  constructor(socket: Socket, serve: (exchange: Exchange) => void) {
    this.#socket = socket;
    this.#serve = serve;
  }

  add(request: IncomingMessage, response: ServerResponse): void {
    if (!this.#keepsAlive) response.shouldKeepAlive = false;
    const length = this.#queue.push(() => new Http1Exchange(request, response));
    if (length > maxPipelined) this.#socket.destroy();
    else if (length === 1) this.#next();
  }

  /** The response announces it, so that the client sends nothing more on this connection. */
  closeAfterNextRequest(): void {
    this.#keepsAlive = false;
  }

  closeWhenIdle(): void {
    this.#isClosing = true;
    if (this.#queue.length === 0) this.#socket.destroySoon();
  }

  #next(): void {
    const exchange = this.#socket.writable ? this.#queue[0]?.() : undefined;
    if (exchange === undefined) return this.#isClosing ? this.#socket.destroySoon() : undefined;
    exchange.onClose(() => {
      this.#queue.shift();
      this.#next();
    });
    this.#serve(exchange);
  }
}
