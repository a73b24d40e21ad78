import { isOverruled } from '../cookies.js';
import { isOfLeader } from '../forward.js';
import { isForbiddenMethod, withForbiddenMethod } from '../methods.js';
import type { Middleware } from '../middleware.js';
import { setSender } from '../sender.js';

interface HonoContext {
  readonly req: { readonly raw: Request };
  readonly env?: unknown;
  res: Response;
  header?(name: string, value?: string, options?: { append?: boolean }): void;
}

/** For Hono, on every runtime: `app.use(toHono(…))`. */
export function toHono(
  middleware: Middleware,
): (context: HonoContext, next: () => Promise<void>) => Promise<Response | undefined> {
  return async (context, next) => {
    const changes: ((headers: Headers) => void)[] = [];
    const request = readable(context.req.raw);
    setSender(request, addressOf(context));
    const result = await middleware(request, { onResponse: (change) => changes.push(change) });
    if (result === undefined) await next();
    const response = result ?? context.res;
    // The headers of a fetched response are immutable.
    const changed = new Response(response.body, response);
    if (result !== undefined) addEarlierHeaders(changed.headers, context.res.headers);
    for (const change of changes) change(changed.headers);
    // Unless it is cleared first, Hono lets the previous response's headers replace these, including the leader's cookies.
    Reflect.set(context, 'res', undefined);
    context.res = changed;
    if (result !== undefined && isOfLeader(result)) keepCookies(context, result.headers.getSetCookie());
    return result === undefined ? undefined : changed;
  };
}

/** The other end of the connection, as the servers of Node, Deno and Bun give it to Hono. */
function addressOf({ env, req }: HonoContext): string | undefined {
  const server = Object(Object(env).server ?? env);
  return server.incoming?.socket?.remoteAddress ?? server.remoteAddr?.hostname ?? server.requestIP?.(req.raw)?.address;
}

/** Keeps the leader's cookies against earlier middleware that sets its own after `next()`. */
function keepCookies(context: HonoContext, ofLeader: readonly string[]): void {
  const header = context.header?.bind(context);
  if (header === undefined || ofLeader.length === 0) return;
  const keeping: typeof header = (name, value, options) => {
    if (name.toLowerCase() !== 'set-cookie') header(name, value, options);
    else if (value !== undefined && !isOverruled(value, ofLeader)) header(name, value, { append: true });
  };
  // In Hono 5 it is a getter, which rejects an assignment.
  Object.defineProperty(context, 'header', { value: keeping, configurable: true });
}

/**
 * On Node, Hono's request becomes a real one only when its signal or body is read, which throws if the Fetch API rejects
 * its method or the credentials in its URL. If such a request has no body, the rules get a copy that they can read.
 */
function readable(request: Request): Request {
  const { method } = request;
  const url = request.url.replace(/^(https?:\/\/)[^/]*@/, '$1');
  const isUsual = url === request.url && method === method.toUpperCase();
  // Hono handles TRACE itself.
  if (isUsual && (method === 'TRACE' || !isForbiddenMethod(method))) return request;
  const { headers } = request;
  if (isForbiddenMethod(method)) return withForbiddenMethod(method, url, { headers });
  return /^(GET|HEAD)$/i.test(method) ? new Request(url, { method, headers }) : request;
}

/** Adds the headers that earlier middleware has set, unless the response has its own. */
function addEarlierHeaders(headers: Headers, earlier: Headers): void {
  const missing = [...earlier].filter(([name]) => name !== 'content-type' && !headers.has(name));
  for (const [name, value] of missing) headers.append(name, value);
}
