import type { Logger } from '@raft/core';
import { rejectCrossSite, toExpress } from '@raft/middleware';
import express, { type ErrorRequestHandler, type Express, type Router } from 'express';
import { markSpanFailed, requestSpans } from '../tracing.js';
import { HttpProblem, problemDocument, sendJson } from './responses.js';

/** The application: its routes, and a problem document for every error. */
export function createApp(routers: readonly Router[], logger: Logger, nodeId = ''): Express {
  const onError: ErrorRequestHandler = (error, request, response, _next) => {
    markSpanFailed(error);
    if (response.destroyed) return;
    const problem = problemDocument(error);
    if (problem.status >= 500) {
      const [url, requestId] = [request.url, request.get('x-request-id')].map((text) => text?.slice(0, 200));
      logger.warn({ method: request.method, url, code: problem.code, requestId }, problem.detail);
    }
    if (problem.status === 401) response.set('www-authenticate', 'Bearer');
    sendJson(response.status(problem.status), problem, 'application/problem+json');
  };
  return express()
    .disable('x-powered-by')
    .use(requestSpans(nodeId), toExpress(rejectCrossSite()), ...routers)
    .use(() => {
      throw new HttpProblem(
        'NOT_FOUND',
        'unknown path; use /kv, /kv/KEY, /watch, /leases/ID, /status, /status/hash or /healthz',
      );
    })
    .use(onError);
}
