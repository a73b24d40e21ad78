import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2';
import type { Middleware } from '../middleware.js';
import { setOriginalUrl } from '../original-url.js';
import { contextOf, requestOf, urlOf } from './node-http.js';
import { send } from './send.js';

interface KoaContext {
  readonly req: IncomingMessage | Http2ServerRequest;
  readonly res: ServerResponse | Http2ServerResponse;
  /** The path and query before `koa-mount` has removed a prefix. */
  readonly originalUrl?: string;
  /** Set by `koa-mount`, which leaves it in place for later middleware. */
  readonly mountPath?: string;
  respond?: boolean | undefined;
}

/** For Koa: `app.use(toKoa(…))`. */
export function toKoa(middleware: Middleware): (context: KoaContext, next: () => Promise<unknown>) => Promise<void> {
  return async (context, next) => {
    // The objects of HTTP/2 have all that the adapters use, although Node's types do not say so.
    const { req, res } = context as { req: IncomingMessage; res: ServerResponse };
    const { originalUrl, mountPath } = context;
    const request = requestOf(req, res);
    if (mountPath !== undefined && originalUrl !== undefined) {
      const target = unmounted(req.url ?? '/', originalUrl, mountPath);
      if (target !== undefined) setOriginalUrl(request, urlOf(new URL(request.url).origin, target));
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

/**
 * The current path and query, behind the prefix that `koa-mount` has removed; undefined if it has removed none. Other
 * rewrites stay, because they may depend on the client's Host, which the leader does not see.
 */
function unmounted(url: string, originalUrl: string, mountPath: string): string | undefined {
  const [path = ''] = url.split('?', 1);
  const [original = ''] = originalUrl.split('?', 1);
  const isMounted = original.endsWith(mountPath + path) || (path === '/' && original.endsWith(mountPath));
  return isMounted ? original + url.slice(path.length) : undefined;
}
