import { STATUS_CODES } from 'node:http';
import { type Problem, problemOf } from '@raft/middleware';
import type { RequestHandler, Response } from 'express';

/** The application's own error codes. Errors of the node have theirs. */
const statusOf = {
  NOT_FOUND: 404,
  METHOD_NOT_ALLOWED: 405,
  BODY_TOO_LARGE: 413,
  BAD_JSON: 400,
  BAD_REQUEST: 400,
  KEY_NOT_FOUND: 404,
  LEASE_NOT_FOUND: 404,
  VERSION_MISMATCH: 412,
};

export class HttpProblem extends Error {
  readonly code: keyof typeof statusOf;
  readonly details: Problem['details'];

  constructor(code: keyof typeof statusOf, detail: string, details: Problem['details'] = {}) {
    super(detail);
    this.code = code;
    this.details = details;
  }
}

export type ProblemDocument = Problem<string>;

export function problemDocument(error: unknown): ProblemDocument {
  if (error instanceof URIError) {
    return problemDocument(
      new HttpProblem('BAD_REQUEST', "the URL has a malformed escape: write '%' as %25, and use UTF-8"),
    );
  }
  if (!(error instanceof HttpProblem)) return problemOf(error);
  const { code, message: detail, details } = error;
  const status = statusOf[code];
  const title = STATUS_CODES[status] ?? 'Error';
  return { type: 'about:blank', title, status, code, detail, retryable: false, indeterminate: false, details };
}

/** JSON in which a `value` of bytes, which other clients of the map can write, is base64 with an `encoding` beside it. */
export function jsonText(body: unknown): string {
  const text = JSON.stringify(body);
  // A replacer is slow, and bytes are rare.
  return text.includes('"value":{"type":"Buffer"') ? JSON.stringify(body, withBase64) : text;
}

function withBase64(_: string, holder: unknown): unknown {
  const value = (holder as { readonly value?: unknown } | null | undefined)?.value;
  return Buffer.isBuffer(value)
    ? { ...(holder as object), value: value.toString('base64'), encoding: 'base64' }
    : holder;
}

/** Like `response.json`, with a final newline for curl. */
export function sendJson(response: Response, body: unknown, type = 'application/json'): void {
  const bytes = Buffer.from(`${jsonText(body)}\n`);
  response.setHeader('content-type', type).setHeader('content-length', bytes.length).end(bytes);
}

/** The last handler of a route: 405 for every method but those in `allow`. */
export function onlyMethods(allow: string): RequestHandler {
  return ({ method }, response) => {
    response.set({ allow });
    throw new HttpProblem('METHOD_NOT_ALLOWED', `${method} is not allowed here; use ${allow}`);
  };
}
