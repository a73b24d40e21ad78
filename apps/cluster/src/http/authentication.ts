import type { Admission } from '@raft/config';
import { KvClient, type KvNode } from '@raft/kv';
import { type Response, Router } from 'express';

/** These reach the map only through the caller's own client, so they are open to users that are confined to some keys. */
const keyRoutes = ['/kv', '/watch', '/leases'];

/** Requires the credentials of the admin API for every route but `/healthz`, and gives the request a client with their permissions. */
export function authentication({ admit }: Admission): Router {
  return Router().use(async (request, response, next) => {
    const { method, path } = request;
    if (path === '/healthz') return next();
    const route = /^\/[^/]{0,32}/.exec(path)?.[0] ?? '';
    const role = method === 'GET' || method === 'HEAD' ? 'read' : 'write';
    const node = await admit(request, { action: `${method} ${route}`, role, allowsUsers: keyRoutes.includes(route) });
    // It stands for the node of this process, whose state machine is the map.
    response.locals.kv = new KvClient(node as KvNode);
    next();
  });
}

/** The caller's client, or without authentication the shared one. */
export const clientOf = (response: Response, shared: KvClient): KvClient => response.locals.kv ?? shared;
