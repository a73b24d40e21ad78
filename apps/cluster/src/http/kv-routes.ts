import type { CallOptions, ReadOptions } from '@raft/core';
import type { JsonValue, KvClient, KvExpectation, KvRange, KvSetOptions, KvWritten } from '@raft/kv';
import { type Request, type Response, Router } from 'express';
import type { HttpConfig } from '../config.js';
import { clientOf } from './authentication.js';
import { bodyOf, disconnectSignal, integerOf, queryOf } from './requests.js';
import { HttpProblem, onlyMethods, type ProblemDocument, problemDocument, sendJson } from './responses.js';

const maxBulkRows = 1_000;

type Query = ReadonlyMap<string, string>;

/** `/kv`, `/kv/KEY` and `/leases/ID`. Any node serves them: the node forwards writes to the leader by itself. */
export function kvRoutes(shared: KvClient, limits: Pick<HttpConfig, 'requestTimeoutMs' | 'maxBodyBytes'>): Router {
  const { requestTimeoutMs: timeoutMs, maxBodyBytes } = limits;
  const kv = (response: Response): KvClient => clientOf(response, shared);
  const call = (response: Response): CallOptions => ({ signal: disconnectSignal(response), timeoutMs });
  const read = (query: Query, response: Response): ReadOptions => ({ ...call(response), ...consistencyOf(query) });
  const write = (request: Request, response: Response): KvSetOptions => {
    const query = queryOf(request, request.method === 'DELETE' ? [] : ['ttlMs']);
    const ttlMs = integerOf('ttlMs', query.get('ttlMs'), 1);
    const requestId = request.get('x-request-id');
    return { ...call(response), ...(requestId !== undefined && { requestId }), ...(ttlMs !== undefined && { ttlMs }) };
  };

  const router = Router({ strict: true, caseSensitive: true });
  router
    .route('/kv')
    .get(async (request, response) => {
      const query = queryOf(request, ['prefix', 'limit', 'after', 'consistency']);
      sendJson(response, await kv(response).range(rangeOf(query), read(query, response)));
    })
    .post(async (request, response) => {
      const options = write(request, response);
      await bulk(kv(response), rowsOf(await bodyOf(request, response, maxBodyBytes)), options, response);
    })
    .all(onlyMethods('GET, HEAD, POST'));
  router
    .route('/kv/*key')
    .get(async (request, response) => {
      const key = request.params.key.join('/');
      const entry = await kv(response).get(key, read(queryOf(request, ['consistency']), response));
      if (entry === null) throw new HttpProblem('KEY_NOT_FOUND', `there is no key '${key}'`);
      sendJson(response.set(etag(entry.version)), entry);
    })
    .put(async (request, response) => {
      const key = request.params.key.join('/');
      const options = write(request, response);
      const value = (await bodyOf(request, response, maxBodyBytes)) as JsonValue;
      const expect = expectationOf(request);
      const written = await (expect === undefined
        ? kv(response).set(key, value, options)
        : kv(response).cas(key, expect, value, options));
      const { version, existed, index } = succeeded(key, written, response);
      sendJson(response.status(existed ? 200 : 201).set(etag(version)), { key, version, index });
    })
    .delete(async (request, response) => {
      const key = request.params.key.join('/');
      const expect = expectationOf(request);
      const options = { ...write(request, response), ...(expect !== undefined && { expect }) };
      const { existed, index } = succeeded(key, await kv(response).delete(key, options), response);
      sendJson(response, { key, deleted: existed, index });
    })
    .all(onlyMethods('GET, HEAD, PUT, DELETE'));
  router
    .route('/leases/:id')
    .get(async (request, response) => {
      queryOf(request);
      const { id } = request.params;
      const lease = await kv(response).timeToLive(id, call(response));
      if (lease === null) throw new HttpProblem('LEASE_NOT_FOUND', `there is no lease '${id}'; it may have expired`);
      sendJson(response, lease);
    })
    .all(onlyMethods('GET, HEAD'));
  return router;
}

function succeeded(key: string, written: KvWritten, response: Response): Extract<KvWritten, { ok: true }> {
  if (written.ok) return written;
  const { current } = written;
  if (current !== null) response.set(etag(current.version));
  const is = current === null ? 'is absent' : `has version ${current.version}`;
  const detail = `the key '${key}' ${is}; nothing was changed. Read it and try again`;
  throw new HttpProblem('VERSION_MISMATCH', detail, { current });
}

const etag = (version: number): Readonly<Record<string, string>> => ({ etag: `"${version}"` });

/** `If-Match: "7"` asks for that version, `If-None-Match: *` for a key that is absent. */
function expectationOf(request: Request): KvExpectation | undefined {
  const match = request.get('if-match');
  const noneMatch = request.get('if-none-match');
  if (match !== undefined && noneMatch !== undefined) {
    throw new HttpProblem('BAD_REQUEST', 'If-Match and If-None-Match exclude each other');
  }
  if (noneMatch !== undefined) {
    if (noneMatch.trim() !== '*') {
      throw new HttpProblem('BAD_REQUEST', 'If-None-Match can only be *: the key is absent');
    }
    return { version: 0 };
  }
  if (match === undefined) return undefined;
  const version = Number(/^\s*"?(\d+)"?\s*$/.exec(match)?.[1] ?? Number.NaN);
  if (Number.isSafeInteger(version)) return { version };
  throw new HttpProblem('BAD_REQUEST', `If-Match must be one version, as in If-Match: "7", not ${match}`);
}

function consistencyOf(query: Query): Pick<ReadOptions, 'consistency'> {
  const consistency = query.get('consistency');
  if (consistency === undefined || consistency === 'linearizable') return {};
  if (consistency === 'local') return { consistency };
  throw new HttpProblem('BAD_REQUEST', `consistency must be linearizable or local, not '${consistency}'`);
}

function rangeOf(query: Query): Omit<KvRange, 'type'> {
  const prefix = query.get('prefix');
  const after = query.get('after');
  const limit = query.get('limit');
  if (limit !== undefined && !/^\d+$/.test(limit)) {
    throw new HttpProblem('BAD_REQUEST', `limit must be a positive integer, not '${limit}'`);
  }
  return {
    ...(prefix !== undefined && { prefix }),
    ...(after !== undefined && { after }),
    ...(limit !== undefined && { limit: Number(limit) }),
  };
}

interface Row {
  readonly key: string;
  readonly value: JsonValue;
}

function rowsOf(body: unknown): readonly Row[] {
  if (!Array.isArray(body)) throw new HttpProblem('BAD_REQUEST', 'the body must be a list of {"key":…,"value":…}');
  if (body.length > maxBulkRows) {
    throw new HttpProblem('BAD_REQUEST', `a list may have at most ${maxBulkRows} rows, not ${body.length}`);
  }
  const wrong = body.findIndex((row) => typeof row?.key !== 'string' || !('value' in row));
  if (wrong === -1) return body.map(({ key, value }: Row) => ({ key, value }));
  throw new HttpProblem('BAD_REQUEST', `row ${wrong} must be an object with a key and a value`);
}

/** Writes all rows in one batch. If any fails, responds with the first error and the outcome of each row. */
async function bulk(kv: KvClient, rows: readonly Row[], options: KvSetOptions, response: Response): Promise<void> {
  const outcomes = await kv.setMany(rows, options);
  const failed: { readonly row: number; readonly problem: ProblemDocument }[] = [];
  let index = 0;
  for (const [row, outcome] of outcomes.entries()) {
    if (outcome.status === 'fulfilled') index = Math.max(index, outcome.value.index);
    else failed.push({ row, problem: problemDocument(outcome.reason) });
  }
  const [first] = failed;
  if (first === undefined) return sendJson(response, { written: rows.length, index });
  const problem = {
    ...first.problem,
    // Repeating the whole list is safe only if it is for each row; a set can be repeated in any case.
    retryable: failed.every(({ problem: { retryable } }) => retryable),
    indeterminate: failed.some(({ problem: { indeterminate } }) => indeterminate),
    written: rows.length - failed.length,
    failed: failed.map(({ row, problem: { code, detail } }) => ({ row, code, detail })),
  };
  sendJson(response.status(problem.status), problem, 'application/problem+json');
}
