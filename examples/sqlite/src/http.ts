import { RaftError } from '@raft/core';
import { compose, rejectCrossSite, rejectForeignHosts, toExpress } from '@raft/middleware';
import express, { type ErrorRequestHandler, type Express } from 'express';
import { ZodError, z } from 'zod';
import type { Node } from './member.js';
import type { Application } from './sqlite-machine.js';

const headers = z.object({
  'idempotency-key': z
    .string()
    .regex(/^[\w-]{1,100}$/)
    .optional(),
});

/** `POST /COMMAND` with a JSON body, and `GET /QUERY?FIELD=VALUE`. Any member serves both. */
export function httpApi({ commands, queries }: Application, node: Node): Express {
  // The routes ask for no credentials, so web pages must be kept out.
  const app = express().use(toExpress(compose(rejectForeignHosts(), rejectCrossSite())), express.json());
  for (const [type, { input }] of Object.entries(commands)) {
    app.post(`/${type}`, async (request, response) => {
      // Requests with the same key are applied once, and get the same response.
      const id = headers.parse(request.headers)['idempotency-key'];
      const options = id === undefined ? {} : { session: { id, sequence: 1 } };
      response.json((await node.apply({ type, input: input.parse(request.body) }, options)).value);
    });
  }
  for (const [type, { input }] of Object.entries(queries)) {
    app.get(`/${type}`, async (request, response) => {
      input.parse(request.query);
      const { value } = await node.read({ type, input: { ...request.query } });
      response.status(value === null ? 404 : 200).json(value ?? { error: `no such ${type}` });
    });
  }
  return app.use(sendError);
}

const sendError: ErrorRequestHandler = (error, _request, response, _next) => {
  if (error instanceof ZodError) {
    const problems = error.issues.map(
      ({ path, message }) => `${path.join('.') || 'input (application/json)'}: ${message}`,
    );
    response.status(400).json({ error: problems.join('; ') });
  } else if (error.expose === true) {
    response.status(error.status).json({ error: `body: ${error.message}` });
  } else {
    const { httpStatus, message, code, indeterminate } = RaftError.from(error);
    response.status(httpStatus).json({ error: message, code, indeterminate });
  }
};
