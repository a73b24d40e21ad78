import { hasType, problemIn, resultIn } from '../../../packages/admin-http/src/responses/forms.js';
import { wholeBackup } from '../../../packages/admin-http/src/responses/whole-backup.js';

const tokenKey = 'raft-token';
const readTimeoutMs = 4_000;

/** The node has responded, with an error. */
export class Rejection extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    detail: string,
  ) {
    super(detail);
  }
}

/** Something else has responded, such as a proxy or a login page. */
class ForeignResponse extends Error {
  constructor({ status }: Response) {
    super(`the node did not answer: HTTP ${status} came from a proxy or a login page`);
  }
}

export interface Access {
  readonly name: string | null;
  readonly role: 'read' | 'write' | 'admin' | null;
  readonly reason: string | null;
  /** A user of the map, who has no role and is confined to its prefixes. */
  readonly isUser?: boolean;
}

/** Kept until the tab is closed. */
export function setToken(token: string | null): void {
  if (token === null) sessionStorage.removeItem(tokenKey);
  else sessionStorage.setItem(tokenKey, token);
}

export const hasToken = (): boolean => sessionStorage.getItem(tokenKey) !== null;

/** Sends a request to the node that served this page. The routes are relative to the page. */
async function request(path: string, init: RequestInit = {}): Promise<Response> {
  const token = sessionStorage.getItem(tokenKey);
  const headers = { 'Content-Type': 'application/json', ...(token !== null && { Authorization: `Bearer ${token}` }) };
  const response = await fetch(path, { ...init, headers });
  if (!hasType(response, 'application/problem+json')) return response;
  const problem = await problemIn(response);
  if (problem === undefined) throw new ForeignResponse(response);
  const { indeterminate } = problem;
  // The user has filled in a form, and knows nothing of the transaction that the page has made of it.
  const detail = problem.detail.replace(/\bthen\[\d+\]: /, '');
  throw new Rejection(response.status, problem.code, indeterminate ? `${detail}. It may have taken effect` : detail);
}

async function resultOf<T>(path: string, init: RequestInit): Promise<T> {
  const response = await request(path, init);
  const result = await resultIn(response, `/${path}`);
  if (result === undefined) throw new ForeignResponse(response);
  return result as T;
}

export function get<T>(path: string): Promise<T> {
  return resultOf(path, { signal: AbortSignal.timeout(readTimeoutMs) });
}

/** A string is sent as it is. */
export function post<T>(path: string, body: object | string, signal?: AbortSignal): Promise<T> {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return resultOf(path, { method: 'POST', body: text, signal: signal ?? null });
}

export async function getBackup(): Promise<Blob> {
  const response = await request('backup');
  const { ok, body } = response;
  if (!ok || body === null || !hasType(response, 'application/octet-stream')) throw new ForeignResponse(response);
  return new Response(body.pipeThrough(wholeBackup())).blob();
}

export function messageOf(error: unknown): string {
  return error instanceof Rejection || error instanceof ForeignResponse ? error.message : 'the node did not answer';
}
