const tokenKey = 'raft-token';
const readTimeoutMs = 4_000;

/** The node has responded, with an error. */
export class Rejection extends Error {
  constructor(
    readonly status: number,
    detail: string,
  ) {
    super(detail);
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
export async function request(path: string, init: RequestInit = {}): Promise<Response> {
  const token = sessionStorage.getItem(tokenKey);
  const headers = { 'Content-Type': 'application/json', ...(token !== null && { Authorization: `Bearer ${token}` }) };
  const response = await fetch(path, { ...init, headers });
  if (response.ok) return response;
  if (!response.headers.get('content-type')?.includes('problem+json')) throw new Error(`HTTP ${response.status}`);
  const { detail, indeterminate } = await response.json();
  throw new Rejection(response.status, indeterminate ? `${detail}. It may have taken effect` : detail);
}

export async function get<T>(path: string): Promise<T> {
  return (await request(path, { signal: AbortSignal.timeout(readTimeoutMs) })).json();
}

/** A string is sent as it is. */
export async function post<T>(path: string, body: object | string, signal?: AbortSignal): Promise<T> {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return (await request(path, { method: 'POST', body: text, signal: signal ?? null })).json();
}

export function messageOf(error: unknown): string {
  return error instanceof Rejection ? error.message : 'the node did not answer';
}
