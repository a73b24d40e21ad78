import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Middleware } from '../middleware.js';
import { setOriginalUrl } from '../original-url.js';
import { contextOf, requestOf, send, urlOf } from './node-http.js';

interface KoaContext {
  readonly req: IncomingMessage;
  readonly res: ServerResponse;
  /** The path and query before `koa-mount` has removed a prefix. */
  readonly originalUrl?: string;
  /** Set by `koa-mount`, which leaves it in place for later middleware. */
  readonly mountPath?: string;
  respond?: boolean;
}

/** For Koa: `app.use(toKoa(…))`. */
export function toKoa(middleware: Middleware): (context: KoaContext, next: () => Promise<unknown>) => Promise<void> {
  return async (context, next) => {
    const { req, res, originalUrl, mountPath } = context;
    const request = requestOf(req, res);
    // Only a prefix that `koa-mount` has removed is put back. A rewrite may depend on the client's Host, which the leader
    // does not see.
    if (mountPath !== undefined && originalUrl !== undefined) {
      const { origin, pathname } = new URL(request.url);
      const original = urlOf(origin, originalUrl);
      if (pathname === '/' || original.pathname.endsWith(pathname)) setOriginalUrl(request, original);
    }
    const result = await middleware(request, contextOf(res));
    if (result === undefined) {
      await next();
      return;
    }
    context.respond = false;
    await send(result, res);
  };
}
