import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Middleware } from '../middleware.js';
import { contextOf, requestOf } from './node-http.js';
import { send } from './send.js';

type ConnectHandler = (request: IncomingMessage, response: ServerResponse, next: (error?: unknown) => void) => void;

/** For Express and Connect. Put it before body parsers, or `forward` has no body to send. */
export function toExpress(middleware: Middleware): ConnectHandler {
  return (request, response, next) => {
    Promise.resolve()
      .then(() => middleware(requestOf(request, response), contextOf(response)))
      .then((result) => (result === undefined ? next() : send(result, response)))
      .catch(next);
  };
}

/**
 * For Nest, on Express or Fastify: `app.use(toNest(…))`. A rule that does not forward can also be given to
 * `consumer.apply`, which on Express runs after the body parser.
 */
export const toNest = toExpress;
