import { RaftError } from '@raft/core';
import { leaderUrlOf, type Problem, problemResponse } from '@raft/middleware';
import { Hono } from 'hono';
import { cors } from 'hono/cors';
import { z } from 'zod';
import { dashboardPage } from './dashboard.js';
import { refuseForeignPages } from './http/browsers.js';
import { type Caller, credentialsOf } from './http/caller.js';
import { timeoutQuery } from './http/durations.js';
import { EventLog } from './http/event-log.js';
import { bodyOf, validated } from './http/validate.js';
import type { AnyNode } from './node.js';
import { openApi } from './openapi.js';
import type { AdminApiOptions } from './options.js';
import type { Call, Route, Services } from './route.js';
import { routes } from './routes/index.js';

const defaultPrefix = '/consensus';
const defaultBodyBytes = 2 * 1024 * 1024;
/** Readers find what happens here, however little is kept for those that come back. */
const leastHistory = 100;

/** The API as the web knows it: mount `fetch` wherever requests arrive. */
export interface AdminApi {
  /** `caller`: who asks, for the audit log and the limit to guessing tokens. Default: somebody unknown. */
  fetch(request: Request, caller?: Caller): Promise<Response>;
  /** Ends the streams of events. */
  close(): Promise<void>;
}

/** The administrators' interface of a node, without a server. */
export function adminApi(node: AnyNode, options: AdminApiOptions = {}): AdminApi {
  const { pathPrefix = defaultPrefix, corsOrigins = [], eventHistory = 1_000, dashboard = true } = options;
  const events = new EventLog(node, Math.max(leastHistory, eventHistory));
  const services = { node, options, events };
  const app = new Hono<{ Bindings: Caller }>();
  if (corsOrigins.length > 0) app.use(cors({ origin: [...corsOrigins], exposeHeaders: ['Retry-After'] }));
  app.use(({ req }, next) => {
    refuseForeignPages(req.raw, corsOrigins);
    return next();
  });
  const base = pathPrefix === '/' ? '' : pathPrefix.replace(/\/$/, '');
  app.get(`${base}/openapi.json`, () => Response.json(openApi(routes, base)));
  if (dashboard) app.get(`${base}/dashboard`, dashboardPage);
  for (const [path, atPath] of byPath(routes)) {
    const pattern = `${base}${path.replace(/\{(\w+)\}/g, ':$1')}`;
    for (const one of atPath) {
      app.on(one.method, pattern, async ({ req, env }) => {
        const response = await serve(one, req.raw, req.param(), env, services);
        // Of an answer to HEAD nobody reads the body, and a stream would go on for ever.
        if (req.raw.method === 'HEAD') await response.body?.cancel();
        return response;
      });
    }
    app.all(pattern, () => notAllowed(atPath));
  }
  app.notFound(({ req }) => {
    const message = `there is nothing at ${req.path}; GET ${base}/openapi.json lists the routes`;
    return refusal(node, new RaftError('RAFT_NODE_NOT_FOUND', message));
  });
  app.onError((error) => refusal(node, reworded(error, options)));
  return {
    fetch: async (request, caller = { address: 'unknown' }) => app.fetch(request, caller),
    close: () => events.close(),
  };
}

function byPath(all: readonly Route[]): Map<string, Route[]> {
  const paths = new Map<string, Route[]>();
  for (const one of all) {
    for (const path of [one.path, ...(one.aliases ?? [])]) paths.set(path, [...(paths.get(path) ?? []), one]);
  }
  // `/nodes/add` before `/nodes/{id}`, which it would be taken for.
  return new Map([...paths].sort(([a], [b]) => Number(a.includes('{')) - Number(b.includes('{'))));
}

export function reworded(error: Error, { reword }: AdminApiOptions): Error {
  if (reword === undefined || !(error instanceof RaftError)) return error;
  const message = reword(error.message);
  return message === error.message ? error : RaftError.fromJSON({ ...error.toJSON(), message });
}

function refusal(node: AnyNode, error: unknown): Response {
  return problemResponse(error, { leader: node.leader, leaderUrl: leaderUrlOf(node, ({ adminUrl }) => adminUrl) });
}

function notAllowed(atPath: readonly Route[]): Response {
  const methods = atPath.map(({ method }) => method);
  const allow = [...(methods.includes('GET') ? ['HEAD'] : []), ...methods].join(', ');
  const problem: Problem<'METHOD_NOT_ALLOWED'> = {
    type: 'about:blank',
    title: 'method not allowed',
    status: 405,
    code: 'METHOD_NOT_ALLOWED',
    detail: `use ${allow}`,
    retryable: false,
    indeterminate: false,
    details: {},
  };
  const headers = { 'Content-Type': 'application/problem+json', Allow: allow };
  return new Response(`${JSON.stringify(problem)}\n`, { status: 405, headers });
}

async function serve(
  route: Route,
  request: Request,
  params: Readonly<Record<string, string>>,
  caller: Caller,
  services: Services,
): Promise<Response> {
  const { access, openMetrics = false } = services.options;
  const role = route.path === '/metrics' && openMetrics ? null : route.role;
  const perform = async (call: Call<never, never>): Promise<Response> => answer(route, await route.handle(call));
  if (access === undefined || role === null) return perform(await callOf(route, request, params, services));
  const action = `${route.method} ${route.path}`;
  const asked = { action, role, ...credentialsOf(request.headers, caller) };
  access.authorize(asked);
  const call = await callOf(route, request, params, services);
  // Looking is not worth a line in the audit log, unless it was refused, or takes everything along.
  if (role === 'read') return perform(call);
  return access.perform({ ...asked, action: [action, ...subjectOf(call.body)].join(' ') }, () => perform(call));
}

/** The member that a change is about, for the audit log. */
function subjectOf(body: { node_id?: string; target_node_id?: string; dry_run?: boolean }): string[] {
  return [body.node_id, body.target_node_id, body.dry_run ? '(dry run)' : undefined].filter((one) => one !== undefined);
}

async function callOf(
  route: Route,
  request: Request,
  params: Readonly<Record<string, string>>,
  services: Services,
): Promise<Call<never, never>> {
  const { timeout, ...others } = Object.fromEntries(new URL(request.url).searchParams);
  const { timeout: timeoutMs } = validated(timeoutQuery, { timeout }, 'the query') as z.output<typeof timeoutQuery>;
  const query = validated(route.query ?? z.strictObject({}), others, 'the query');
  const maxBytes = services.options.maxBodyBytes ?? defaultBodyBytes;
  const body = route.body === undefined ? {} : validated(route.body, await bodyOf(request, maxBytes), 'the body');
  const limits = { signal: request.signal, ...(timeoutMs !== undefined && { timeoutMs }) };
  // The schemas have checked what the handler of this very route was typed with.
  return { ...services, request, params, query: query as never, body: body as never, limits };
}

function answer(route: Route, result: unknown): Response {
  if (result instanceof Response) return result;
  return Response.json(result ?? null, { status: route.status ?? 200, headers: { 'Cache-Control': 'no-store' } });
}
