import { setMaxListeners } from 'node:events';
import { RaftError } from '@raft/core';
import { nodeRequest, readJson } from '@raft/middleware';
import type { Request, Response } from 'express';
import { HttpProblem } from './responses.js';

/** The query parameters. Rejects any but `allowed`, so that a misspelled one is not ignored. */
export function queryOf({ url }: Request, allowed: readonly string[] = []): ReadonlyMap<string, string> {
  const search = url.includes('?') ? url.slice(url.indexOf('?')) : '';
  // Throws for an escape that `URLSearchParams` would replace with U+FFFD.
  decodeURIComponent(search);
  const query = new Map<string, string>();
  for (const [name, value] of new URLSearchParams(search)) {
    if (!allowed.includes(name)) {
      throw new HttpProblem(
        'BAD_REQUEST',
        `unknown query parameter '${name}'; known here: ${allowed.join(', ') || 'none'}`,
      );
    }
    if (query.has(name)) throw new HttpProblem('BAD_REQUEST', `the query parameter '${name}' is given twice`);
    query.set(name, value);
  }
  return query;
}

/** A parameter or header that must be an integer from `least`, if it is given. */
export function integerOf(name: string, text: string | undefined, least: number): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,15}$/.test(text) && Number(text) >= least) return Number(text);
  throw new HttpProblem('BAD_REQUEST', `${name} must be an integer from ${least}, not '${text}'`);
}

/** The JSON body. `express.json()` would round large numbers and replace invalid UTF-8. */
export async function bodyOf(request: Request, response: Response, maxBytes: number): Promise<unknown> {
  const body = await readJson(nodeRequest(request, response), { maxBytes }).catch((error: unknown) => {
    const { code, message, details } = RaftError.from(error);
    if (code === 'RAFT_COMMAND_TOO_LARGE') {
      const next = 'send a smaller body, or raise http.maxBodyBytes';
      throw new HttpProblem('BODY_TOO_LARGE', `the body has more than ${maxBytes} bytes; ${next}`);
    }
    if (details.reason === 'number' || details.reason === 'depth') throw new RaftError('RAFT_INVALID_COMMAND', message);
    throw new HttpProblem('BAD_JSON', message);
  });
  if (body === undefined) throw new HttpProblem('BAD_JSON', 'the body is empty; send a JSON value');
  return body;
}

/** Aborts when the client disconnects before it has its response. */
export function disconnectSignal(response: Response): AbortSignal {
  const gone = new AbortController();
  // Each row of a bulk request listens to it.
  setMaxListeners(0, gone.signal);
  response.on('close', () => {
    if (!response.writableFinished) gone.abort(new Error('the client has disconnected'));
  });
  return gone.signal;
}
