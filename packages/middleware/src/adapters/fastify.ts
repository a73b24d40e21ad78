import type { IncomingMessage, ServerResponse } from 'node:http';
import { isOfLeader } from '../forward.js';
import type { Middleware } from '../middleware.js';
import { distrustSender } from '../sender.js';
import { contextOf, requestOf } from './node-http.js';
import { send } from './send.js';

interface Incoming {
  readonly raw: IncomingMessage;
  /** Only with `trustProxy`. */
  readonly ips?: readonly string[] | undefined;
  readonly host?: string;
  readonly protocol?: string;
}

interface Reply {
  readonly raw: ServerResponse;
  getHeaders?(): Record<string, number | string | string[] | undefined>;
  hijack(): unknown;
}

/** For Fastify: `app.addHook('onRequest', toFastify(…))`, or as the `onRequest` of a route. */
export function toFastify(middleware: Middleware): (request: Incoming, reply: Reply) => Promise<void> {
  return async ({ raw, ips, host, protocol }, reply) => {
    const request = requestOf(raw, reply.raw);
    const ownHost = raw.headers.host ?? raw.headers[':authority'] ?? '';
    // Fastify does not say whom it trusts, but it shows whether it has believed anything.
    if (ips && host === ownHost && request.url.startsWith(`${protocol}:`)) distrustSender(request);
    const result = await middleware(request, contextOf(reply.raw));
    if (result === undefined) return;
    // Fastify keeps the headers of earlier hooks, such as those for CORS, apart from Node's response. The leader has run
    // those hooks too, and its handler may have removed a header since.
    const earlier = isOfLeader(result) ? {} : (reply.getHeaders?.() ?? {});
    for (const [name, value] of Object.entries(earlier)) if (value !== undefined) reply.raw.setHeader(name, value);
    reply.hijack();
    await send(result, reply.raw);
  };
}
