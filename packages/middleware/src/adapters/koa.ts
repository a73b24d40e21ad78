import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Middleware } from '../middleware.js';
import { contextOf, requestOf, send } from './node-http.js';

interface KoaContext {
  readonly req: IncomingMessage;
  readonly res: ServerResponse;
  respond?: boolean;
}

/** For Koa: `app.use(toKoa(…))`. */
export function toKoa(middleware: Middleware): (context: KoaContext, next: () => Promise<unknown>) => Promise<void> {
  return async (context, next) => {
    const { req, res } = context;
    const result = await middleware(requestOf(req, res), contextOf(res));
    if (result === undefined) {
      await next();
      return;
    }
    context.respond = false;
    await send(result, res);
  };
}
