import { type Logger, RaftError, type RaftNode } from '@raft/core';
import * as raft from '@raft/middleware';
import express, { type ErrorRequestHandler, type Express } from 'express';
import type { Command, Store } from './store.js';
import { requestSpan } from './tracing.js';

/** The service's own routes. Any member serves a read, and a follower forwards a write to the leader. */
export function createApp(node: RaftNode<Command, null, string, string | null>, store: Store, logger: Logger): Express {
  const app = express();
  app.use(requestSpan);
  // The routes ask for no credentials, so web pages must be kept out.
  app.use(raft.toExpress(raft.compose(raft.rejectForeignHosts(), raft.rejectCrossSite())));
  const rules = [raft.addLeaderHeader(node), raft.readOnlyRouting(node, { mode: 'forward' })];
  app.use(raft.toExpress(raft.compose(...rules)));

  app
    .route('/kv/:key')
    .get(raft.toExpress(raft.consistency(node, 'strong')), ({ params: { key } }, response) => {
      const value = store.query(key); // the middleware has waited until this copy is current
      response.status(value === null ? 404 : 200).json({ key, value });
    })
    .put(async (request, response) => {
      const value = (await raft.readJson(raft.nodeRequest(request, response))) as string; // the store checks it
      const { index } = await node.apply({ op: 'set', key: request.params.key, value });
      response.json({ index });
    })
    .delete(async (request, response) => {
      const { index } = await node.apply({ op: 'delete', key: request.params.key });
      response.json({ index });
    });

  const sendProblem: ErrorRequestHandler = (error, _request, response, _next) => {
    const isBadUrl = error instanceof URIError;
    const problem = raft.problemOf(isBadUrl ? new RaftError('RAFT_VALIDATION', "write '%' in a key as %25") : error);
    if (problem.status >= 500) logger.warn({ err: error }, 'a request failed');
    response.status(problem.status).type('application/problem+json').json(problem);
  };
  return app.use(sendProblem);
}
