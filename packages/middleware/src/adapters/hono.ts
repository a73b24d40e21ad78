import type { Middleware } from '../middleware.js';

interface HonoContext {
  readonly req: { readonly raw: Request };
  res: Response;
}

/** For Hono, on every runtime: `app.use(toHono(…))`. */
export function toHono(
  middleware: Middleware,
): (context: HonoContext, next: () => Promise<void>) => Promise<Response | undefined> {
  return async (context, next) => {
    const changes: ((headers: Headers) => void)[] = [];
    const result = await middleware(context.req.raw, { onResponse: (change) => changes.push(change) });
    if (result === undefined) await next();
    const response = result ?? context.res;
    // The headers of a fetched response are immutable.
    const changed = new Response(response.body, response);
    for (const change of changes) change(changed.headers);
    if (result !== undefined) return changed;
    context.res = changed;
    return undefined;
  };
}
