import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Middleware } from '../middleware.js';
import { contextOf, requestOf, send } from './node-http.js';

interface Reply {
  readonly raw: ServerResponse;
  hijack(): unknown;
}

/** For Fastify: `app.addHook('onRequest', toFastify(…))`, or as the `onRequest` of a route. */
export function toFastify(
  middleware: Middleware,
): (request: { readonly raw: IncomingMessage }, reply: Reply) => Promise<void> {
  return async ({ raw }, reply) => {
    const result = await middleware(requestOf(raw, reply.raw), contextOf(reply.raw));
    if (result === undefined) return;
    reply.hijack();
    await send(result, reply.raw);
  };
}
